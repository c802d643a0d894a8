package health.countersign.clinical.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.PatientFacts;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.Texts;
import health.countersign.clinical.summary.SummaryOperation;
import health.countersign.clinical.warning.WarningService;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.BundleTestDriver;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.platform.auth.Caller;
import health.countersign.processes.SampleDataLocator;
import health.countersign.rules.resource.FhirJsonCodec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Imports the invented patients of {@code cases/chart}, and compares their charts with the readings in its README.
 * ImportGapIT has the case of the refused entry, because only the HTTP API records a refusal.
 */
@Tag("campaign")
class ChartCasesTest {
    private static final String MEMBER = "hospital-a";
    private static final ZoneId ZONE = ZoneId.of("America/New_York");
    private static final Caller READER = new Caller(
            new OrganizationId(MEMBER), Set.of("cards:read"), "staff", Instant.parse("2026-12-31T17:00:00Z"));

    @AutoClose
    private static BundleTestDriver server;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = new BundleTestDriver(directory);
    }

    @Test
    void eachPatientKeepsHerDrugAlthoughBothHaveOneUuid() {
        ImportedCase cleo = load("29-reused-uuid");
        ImportedCase other = load("30-reused-uuid");

        assertReads(cleo.lines("medications"), "current: Levetiracetam 500 mg");
        assertReads(other.lines("medications"), "current: Sertraline 50 mg");
    }

    @Test
    void serumAndUrineSodiumAreTwoResults() {
        ImportedCase patient = load("22-urine-and-blood");

        assertReads(patient.latestResults(), "critical: Sodium…Serum…116 mmol/L…critically low", "Sodium…Urine…138");
        assertThat(patient.summary()).contains("116 mmol/L", "138 mmol/L");
    }

    @Test
    void eachOrganismKeepsItsSusceptibilities() {
        ImportedCase patient = load("04-two-organisms");

        assertReads(
                patient.latestResults(),
                "organism…Escherichia coli",
                "organism…Pseudomonas aeruginosa",
                "Ciprofloxacin…Escherichia coli…resistant",
                "Ceftazidime…Escherichia coli…susceptible",
                "Ciprofloxacin…Pseudomonas aeruginosa…susceptible",
                "Ceftazidime…Pseudomonas aeruginosa…resistant");
        assertThat(patient.summary()).contains("Escherichia coli", "Pseudomonas aeruginosa");
    }

    @Test
    void criticalResultWithoutATimeStaysAmongTheLatest() {
        ImportedCase patient = load("09-date-only-result");

        assertThat(patient.latestResults().getFirst()).contains("critical: Potassium", "6.9 mmol/L", "critically high");
        assertThat(patient.summary()).contains("6.9 mmol/L");
    }

    @Test
    void correctionReplacesThePreliminaryResult() {
        ImportedCase patient = load("10-corrected-result");

        assertReads(patient.latestResults(), "laboratory: Troponin I…corrected…0.01 ng/mL");
        assertThat(patient.summary()).contains("0.01 ng/mL").doesNotContain("9.1 ng/mL");
    }

    @Test
    void orderAgainstAnAllergyHasAWarning() {
        assertReads(load("06-allergy-and-order").warnings(), "critical Recorded allergy: Amoxicillin");
    }

    @Test
    void replacedOrderIsMarkedAndNotCurrent() {
        ImportedCase patient = load("07-replaced-order");

        assertReads(
                patient.lines("medications").stream()
                        .filter(line -> line.contains("Warfarin"))
                        .toList(),
                "current: Warfarin 2 mg",
                "past: Warfarin 5 mg…replaced by");
        assertThat(patient.summary()).contains("Warfarin 2 mg").doesNotContain("5 mg daily");
    }

    @Test
    void rightToLeftDosageIsIsolatedAndMarkupStaysText() {
        ImportedCase patient = load("11-text-stays-text");

        assertReads(
                patient.lines("medications"),
                "Paracetamol…\u20682 טבליות כל 6 שעות\u2069…1,000 mg every 6 hours",
                "\u2068أموكسيسيلين\u2069…500 mg");
        assertThat(patient.summary()).contains("&lt;b&gt;x&lt;/b&gt;").doesNotContain("<b>x");
    }

    @Test
    void currentNameBeatsTheNickname() {
        assertReads(load("03-names").entries("Patient"), ": Wilma Kestrel");
    }

    @Test
    void carinBenefitNamesThePaymentAndTheMembersShare() {
        assertReads(
                load("23-eob-paid", "insurer").entries("ExplanationOfBenefit"),
                "$240.00 to the provider…member owes $60.00…\"paid\":\"$240.00\"");
    }

    @Test
    void doubtfulTimingNeitherEndsADrugNorInventsAFrequency() {
        ImportedCase patient = load("20-count-one-active");

        assertThat(patient.lines("medications"))
                .anyMatch(line -> line.matches("(current|uncertain): Letrozole.*"))
                .anyMatch(line -> line.contains("400 mg three times daily for 2 weeks"))
                .noneMatch(line -> line.contains("every 2 weeks"));
        assertThat(patient.summary()).contains("Letrozole");
    }

    @Test
    void negationIsNeutralDespiteItsCriticality() {
        ImportedCase patient = load("28-negation-high-risk");

        assertThat(patient.lines("allergies")).containsExactly("absent: No known food allergies");
    }

    @Test
    void dangerIsFlaggedWithoutAnInterpretation() {
        ImportedCase patient = load("08-danger-without-range");

        assertThat(patient.latestResults()).anyMatch(line -> line.matches(".*abnormal: Potassium.*7.9.*above range.*"));
        assertReads(patient.warnings(), "critical…71", "critical…240");
    }

    @Test
    void pacemakerPregnancyAndDispensedDrugAreOnTheFirstPage() {
        ImportedCase patient = load("13-other-kinds");

        assertReads(patient.alerts(), "Cardiac pacemaker", "Pregnant");
        assertReads(patient.lines("medications"), "uncertain: Isotretinoin 20 mg");
    }

    @Test
    void zeroFalseAComparatorAndAnAgeInDaysAreShown() {
        assertReads(
                load("01-zero-values").latestResults(),
                "abnormal: Neutrophils · 0 ",
                "Pain score · 0 ",
                "Pregnant · no",
                "Rheumatoid factor · <10 IU/mL");
        assertThat(load("02-newborn").age()).isEqualTo("3 days");
    }

    /** Asserts that there are as many texts as expected, and that each expected one appears. "…" is any text. */
    private static void assertReads(List<String> texts, String... expected) {
        assertThat(texts).hasSameSizeAs(expected);
        for (String each : expected) {
            assertThat(texts).anySatisfy(text -> assertThat(text).containsSubsequence(each.split("…")));
        }
    }

    /** Imports a file of the hospital. */
    private static ImportedCase load(String name) {
        return load(name, MEMBER);
    }

    /** Imports a file. The hospital registers its patient, and the author writes and reads the other entries. */
    private static ImportedCase load(String name, String author) {
        Path file = SampleDataLocator.sharedPath("cases/chart").resolve(name + ".json");
        JsonNode bundle = FhirJsonCodec.readExact(Uncheck.get(() -> Files.readAllBytes(file)));
        List<ObjectNode> requests = bundle.path("entry")
                .valueStream()
                .map(entry -> BundleTestDriver.post(entry.path("fullUrl").asText(), entry.path("resource")))
                .toList();
        assertThat(server.send(server.fileSender(MEMBER, Optional.empty()), requests.subList(0, 1)))
                .containsExactly("written");
        assertThat(server.send(server.fileSender(author, Optional.empty()), requests).stream()
                        .skip(1))
                .allMatch("written"::equals);
        String patient = bundle.at("/entry/0/fullUrl").asText().replace("urn:uuid:", "");
        return new ImportedCase(server.consortium().member(author), server.card(MEMBER, "Patient", patient), patient);
    }

    /** The responses about one patient, as texts. */
    private record ImportedCase(InMemoryConsortium.MemberNode node, CardId card, String patient) {
        List<String> lines(String list) {
            return chart().path("lines")
                    .path(list)
                    .valueStream()
                    .map(ImportedCase::describe)
                    .toList();
        }

        List<String> latestResults() {
            return chart().path("results")
                    .valueStream()
                    .flatMap(series -> series.path("latest")
                            .valueStream()
                            .map(index -> series.path("lines").get(index.asInt())))
                    .map(ImportedCase::describe)
                    .toList();
        }

        List<String> entries(String type) {
            return allEntries()
                    .filter(entry -> entry.path("type").asText().equals(type))
                    .map(entry -> describe(entry) + entry.path("billing"))
                    .toList();
        }

        String age() {
            JsonNode resource = allEntries()
                    .filter(entry -> entry.path("type").asText().equals("Patient"))
                    .findFirst()
                    .orElseThrow()
                    .path("resource");
            return new PatientFacts(resource, ReadingContext.of(READER.requestTime(), ZONE)).age();
        }

        List<String> alerts() {
            return allEntries()
                    .filter(entry -> textsOf(entry.path("traits")).contains("alert"))
                    .map(ImportedCase::describe)
                    .toList();
        }

        /** Returns the level and the summary of each warning on a row. */
        List<String> warnings() {
            return node.read(session -> new WarningService(node.self())
                            .open(new CardReadPolicy(READER).entries(session), card, false)
                            .checkRecord()
                            .entries()
                            .values()
                            .stream()
                            .flatMap(List::stream)
                            .map(warning -> warning.level().code() + " " + warning.summary())
                            .toList());
        }

        /** Returns the narratives of the sections of {@code $summary}. */
        String summary() {
            String bundle = BundleTestDriver.get(
                            node, READER, "Patient/" + patient + "/$summary", new SummaryOperation())
                    .bundle()
                    .toString();
            return String.join(
                    "\n",
                    FhirJsonCodec.read(bundle.getBytes(UTF_8))
                            .at("/entry/0/resource/section")
                            .findValuesAsText("div"));
        }

        private Stream<JsonNode> allEntries() {
            return chart().at("/cards/0/sections")
                    .valueStream()
                    .flatMap(section -> section.path("entries").valueStream());
        }

        private JsonNode chart() {
            ChartQuery query = new ChartQuery(card, Optional.of(ZONE), true, new ChartQuery.First());
            ChartReader reader =
                    new ChartReader(node.self(), new ProposalStatusRenderer(node.self(), new FindingCatalog(Map.of())));
            return FhirJsonCodec.read(FhirJsonCodec.bytes(
                    node.read(session -> reader.open(new CardReadPolicy(READER).entries(session), query, false)
                            .page())));
        }

        /** Returns "group severity: title · labels · details". */
        private static String describe(JsonNode holder) {
            JsonNode reading = holder.path("reading");
            return Texts.join(
                            " ",
                            reading.path("group").asText(),
                            reading.path("severity").asText())
                    + ": "
                    + Texts.join(
                            " · ",
                            reading.path("title").asText(),
                            Texts.join(" · ", textsOf(reading.path("labels"))),
                            Texts.join(" · ", textsOf(reading.path("details"))));
        }

        private static List<String> textsOf(JsonNode array) {
            return array.valueStream().map(JsonNode::asText).toList();
        }
    }
}
