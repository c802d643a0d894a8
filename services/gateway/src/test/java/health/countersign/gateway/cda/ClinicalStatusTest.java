package health.countersign.gateway.cda;

import static health.countersign.gateway.cda.ExampleDocuments.NEGATED;
import static health.countersign.gateway.cda.ExampleDocuments.act;
import static health.countersign.gateway.cda.ExampleDocuments.allergy;
import static health.countersign.gateway.cda.ExampleDocuments.document;
import static health.countersign.gateway.cda.ExampleDocuments.entry;
import static health.countersign.gateway.cda.ExampleDocuments.id;
import static health.countersign.gateway.cda.ExampleDocuments.measurement;
import static health.countersign.gateway.cda.ExampleDocuments.medication;
import static health.countersign.gateway.cda.ExampleDocuments.period;
import static health.countersign.gateway.cda.ExampleDocuments.reaction;
import static health.countersign.gateway.cda.ExampleDocuments.related;
import static health.countersign.gateway.cda.ExampleDocuments.snomed;
import static health.countersign.gateway.cda.ExampleDocuments.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.Alerts;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.write.Uncertainty;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that only explicit evidence ends or hides the facts of a document, and that a loss is reported. */
class ClinicalStatusTest {
    private static final ReadingContext TODAY =
            ReadingContext.of(Clock.fixed(Instant.parse("2026-12-01T00:00:00Z"), ZoneOffset.UTC));
    private static final String ALLERGIES = "<code code='48765-2'/>";

    private static CdaTranslation translate(String header, String section) {
        return CdaTranslation.of(document(header, section).getBytes(UTF_8), Optional.of(ZoneOffset.UTC), "hospital-a");
    }

    private static List<ObjectNode> resources(String section) {
        return translate("", section).entries().stream()
                .map(ExampleDocuments::created)
                .toList();
    }

    private static ObjectNode only(String section) {
        assertThat(resources(section)).hasSize(1);
        return resources(section).get(0);
    }

    private static List<String> attention(String section) {
        return translate("", section).attention().stream()
                .map(MessageWarning::text)
                .toList();
    }

    private static String row(String name, String status) {
        return "<text><table><tr><th>Name</th><th>Active</th></tr><tr><td>Other</td><td>Active</td></tr>"
                + "<tr><td>%s</td><td>%s</td></tr></table></text>".formatted(name, status);
    }

    private static void assertShown(String section, Group group, boolean doubtful) {
        ObjectNode resource = only(section);
        assertThat(ResourceReader.read(resource, TODAY).group() == Group.PAST)
                .as("%s", resource)
                .isEqualTo(group == Group.PAST);
        assertThat(!Uncertainty.reason(resource).isEmpty()).as("%s", resource).isEqualTo(doubtful);
    }

    @ParameterizedTest
    @CsvSource({
        "completed, '', '', CURRENT, true",
        "completed, '', Completed, CURRENT, true",
        "completed, '', Active, CURRENT, true",
        "completed, 20260105, '', CURRENT, true",
        "completed, 20251201, '', CURRENT, true",
        "completed, 20260201, Active, CURRENT, true",
        "active, 20260201, Active, CURRENT, true",
        "active, '', Discontinued, CURRENT, true",
        "aborted, '', Active, CURRENT, true",
        "active, '', Active, CURRENT, false",
        "completed, 20260201, '', PAST, false",
        "completed, 20260201, No longer active, PAST, false",
        "completed, '', Discontinued, PAST, false",
        "completed, 20260401, Active, PAST, false",
        "aborted, '', '', PAST, false"
    })
    void medicationEndsOnlyOnExplicitEvidence(String code, String end, String wording, Group group, boolean doubtful) {
        String section = row("Tacrolimus", wording) + medication("Tacrolimus", status(code) + period("20260105", end));
        assertShown(section, group, doubtful);
        assertShown(
                section.replace("<substanceAdministration", "<substanceAdministration moodCode='INT'"),
                group,
                doubtful);
    }

    @ParameterizedTest
    @CsvSource({
        "completed, '', '', CURRENT, true",
        "completed, '', Active, CURRENT, true",
        "completed, 20210607, '', CURRENT, true",
        "active, 20210607, '', CURRENT, true",
        "completed, 20220101, Active, CURRENT, true",
        "active, '', Resolved, CURRENT, true",
        "completed, '', 'rash, resolved', CURRENT, true",
        "suspended, '', '', CURRENT, true",
        "active, '', Active, CURRENT, false",
        "completed, 20220101, '', PAST, false",
        "completed, '', Resolved, PAST, false"
    })
    void concernEndsOnlyOnExplicitEvidence(String code, String end, String wording, Group group, boolean doubtful) {
        String time = period("20210607", end);
        String problem = related(act("observation", 4, "", time + snomed("value", "84757009", "Epilepsy")));
        assertShown(
                row("Epilepsy", wording) + entry("act", 3, "", "<code code='CONC'/>" + status(code) + problem),
                group,
                doubtful);
        assertShown(
                row("Latex", wording) + allergy("", "Latex", time).replace(status("active"), status(code)),
                group,
                doubtful);
    }

    @Test
    void sectionShowsWhetherACompletedMedicationContinues() {
        String discharge = "<code code='10183-2'/>";
        String ended = medication("Everolimus", status("completed") + period("20260105", "20260201"));
        assertShown(discharge + ended, Group.CURRENT, true);
        String stay = "<componentOf><encompassingEncounter>%s</encompassingEncounter></componentOf>"
                .formatted(period("20260101", "20260110"));
        assertThat(translate(stay, discharge + ended)
                        .groups()
                        .get(0)
                        .get(0)
                        .create()
                        .path("status")
                        .asText())
                .isEqualTo("completed");
        assertShown("<code code='29549-3'/>" + medication("Propofol", status("completed")), Group.PAST, false);
    }

    @Test
    void referenceSelectsTheRowAmongEpisodes() {
        String rows = "<text><list><item>Warfarin<br/>Status: Active</item>"
                + "<item><content ID='b'>Warfarin</content><br/>Status: Stopped</item></list></text>";
        assertShown(
                rows + medication("Warfarin", "<text><reference value='#b'/></text>" + status("completed")),
                Group.PAST,
                false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Apixaban (discontinued) | PAST
            Apixaban 5 mg, since 2025. Status: stopped | PAST
            Takes apixaban. Warfarin: stopped | CURRENT
            Apixaban: nosebleed, resolved | CURRENT
            <paragraph>Discontinued medications</paragraph><list><item>A</item><item>Apixaban</item></list> | PAST
            <list><caption>Discontinued medications</caption><item>A</item><item>Apixaban</item></list> | PAST
            <list><item>A</item></list>Inactive medications<br/><list><item>Apixaban</item></list> | PAST
            Inactive medications<br/><list><item>A</item></list><list><item>Apixaban</item></list> | CURRENT
            Discontinued medications<br/>Warfarin<br/>Medications at discharge<br/>Apixaban | CURRENT
            """)
    void wordAboutSomethingElseEndsNothing(String text, Group group) {
        assertShown(
                "<text>" + text + "</text>" + medication("Apixaban", status("completed")), group, group != Group.PAST);
    }

    @Test
    void directionsDoNotReplaceTheNameOfADrug() {
        String text = "<text><content ID='d'>as needed, for 10 days</content><content ID='b'>Tylenol</content></text>";
        String reference = "<reference value='#d'/>";
        String drug = medication("Acetaminophen", status("active"))
                .replace("'Acetaminophen'/>", "'Acetaminophen'><originalText>" + reference + "</originalText></code>");
        String instruction = related(act("act", 20, "", "<text>" + reference + "</text>"));

        assertThat(title(text + drug.replace("<consumable>", instruction + "<consumable>")))
                .isEqualTo("Acetaminophen");
        assertThat(title(text + drug)).isEqualTo("Acetaminophen (as needed, for 10 days)");
        assertThat(title(text + drug.replace("#d", "#b"))).startsWith("Tylenol");
    }

    private static String title(String section) {
        return ResourceReader.read(only(section), TODAY).title();
    }

    @Test
    void contradictedNegationLeavesTheAllergyCurrent() {
        String reacting = allergy(NEGATED, "Amoxicillin", reaction("39579001", "Anaphylaxis"));
        assertShown(reacting, Group.CURRENT, true);
        assertThat(only(reacting).toString()).contains("unconfirmed", "Anaphylaxis");
        assertThat(attention(reacting)).singleElement().asString().contains("Amoxicillin", "reaction");
        String negated = allergy(NEGATED, "Amoxicillin", "");
        assertShown(row("Amoxicillin", "Active") + negated, Group.CURRENT, true);
        assertShown(row("Not allergic to amoxicillin", "Active") + negated, Group.PAST, false);
        assertShown(allergy(NEGATED, "Amoxicillin", reaction("", "None")), Group.PAST, false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Cefazolin: anaphylaxis.",
                "NKDA. Latex.",
                "Allergic to an unknown drug",
                "No known allergies except penicillin",
                "Food allergy, no drug allergy"
            })
    void narrativeWithoutEntriesBecomesOneUncodedEntry(String text) {
        for (String code : List.of("48765-2", "11450-4", "10160-0")) {
            String section = "<code code='%s'/><text>%s</text>".formatted(code, text);
            assertShown(section, Group.CURRENT, true);
            assertThat(ResourceReader.read(only(section), TODAY).title()).isEqualTo(text);
            assertThat(attention(section)).singleElement().asString().contains(text);
        }
        assertThat(translate("", "<code code='30954-2'/><text>" + text + "</text>")
                        .attention())
                .extracting(MessageWarning::missingType)
                .containsExactly("Observation");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "No known allergies.",
                "NKDA",
                "No information",
                "Allergies: none",
                "",
                "<table><tr><td>Substance</td><td>Reaction</td><td>Status</td></tr><tr><td>NKA</td>"
                        + "<td>1</td></tr></table>",
                "Patient has no known drug, food or environmental allergies",
                "<table><tr><th>Substance</th></tr><tr><td>N/A</td></tr></table>"
            })
    void narrativeThatListsNothingIsNoAllergy(String text) {
        String section = ALLERGIES + "<text>" + text + "</text>";
        assertThat(resources(section))
                .allMatch(resource -> ResourceReader.read(resource, TODAY).group() == Group.ABSENT);
        assertThat(attention(section)).isEmpty();
    }

    @Test
    void fillerOfAnEmptySectionIsNeitherCurrentNorLost() {
        String problem = row("No problems recorded", "55607006")
                + entry("observation", 4, "", snomed("value", "55607006", "Problem"));
        assertShown(problem, Group.PAST, false);
        String drug = "<code code='10160-0'/><text>No drug therapy prescribed</text>"
                + medication("No drug therapy prescribed", "");
        assertThat(resources(drug)).isEmpty();
        assertThat(attention(drug)).isEmpty();
    }

    @Test
    void restrictedNarrativeIsLabeledAndNotQuoted() {
        String section = ALLERGIES + "<confidentialityCode code='R'/><text>Abacavir</text>";
        assertThat(ConfidentialityCodes.ofResource(only(section))).contains("R");
        assertThat(attention(section)).singleElement().asString().doesNotContain("Abacavir");
    }

    @Test
    void mapsDirectiveAsAlert() {
        String directive = entry(
                "observation",
                48,
                "",
                snomed("code", "52765003", "Intubation") + "<value xsi:type='BL' value='false'/>"
                        + period("20260101", ""));
        assertThat(Alerts.isAlert(only(directive), TODAY)).isTrue();
        assertThat(Alerts.isAlert(only(directive.replace("nullFlavor='UNK'", "value='20260201'")), TODAY))
                .isFalse();
        assertThat(Alerts.isAlert(only("<code code='42348-3'/><text>Do not resuscitate</text>"), TODAY))
                .isTrue();
    }

    @Test
    void mapsPregnancy() {
        String pregnancy = "<entry><observation><templateId root='2.16.840.1.113883.10.20.15.3.8'/>"
                + snomed("value", "77386006", "Pregnant")
                + related("<observation><templateId root='2.16.840.1.113883.10.20.15.3.1'/>"
                        + "<value value='20260901'/></observation>")
                + "</observation></entry>";
        assertThat(resources(pregnancy).toString()).contains("82810-3", "77386006", "11778-8", "2026-09-01");
        assertThat(only(pregnancy.replaceFirst("<observation", "<observation " + NEGATED))
                        .toString())
                .contains("60001007")
                .doesNotContain("77386006");
    }

    @Test
    void mapsImplantOnceWithItsUdi() {
        String udi = "<id root='2.16.840.1.113883.3.3719' extension='(01)00643169007222(21)B'/>";
        String device = "<participant>%s</participant>"
                .formatted(act(
                        "participantRole",
                        37,
                        "",
                        udi + "<playingDevice>" + snomed("code", "14106009", "Pacemaker") + "</playingDevice>"));
        String supply = entry("supply", 50, "", device);
        ObjectNode resource = only(supply + supply.replace("Pacemaker", "Pacer"));
        assertThat(resource.has("patient")).isTrue();
        assertThat(resource.at("/udiCarrier/0/deviceIdentifier").asText()).isEqualTo("00643169007222");
        assertThat(resources(entry("supply", 50, NEGATED, device))).isEmpty();
        assertThat(only(entry("procedure", 14, "", device.replace(udi, ""))).has("usedCode"))
                .isTrue();
    }

    @Test
    void mapsMaximumAndCenterOfDose() {
        String dose = "<doseQuantity><center value='0.6' unit='mg'/></doseQuantity><maxDoseQuantity>"
                + "<numerator value='1.8' unit='mg'/><denominator value='1' unit='d'/></maxDoseQuantity>";
        JsonNode dosage = only(medication("Colchicine", dose)).at("/dosage/0");
        assertThat(dosage.at("/doseAndRate/0/doseQuantity/value").asText()).isEqualTo("0.6");
        assertThat(dosage.at("/maxDosePerPeriod/numerator/value").asText()).isEqualTo("1.8");
        assertThat(only(medication("Colchicine", dose.replace("value='1'", ""))).toString())
                .contains("Maximum dose: 1.8 mg");
    }

    @Test
    void mapsEachAllergen() {
        String second = "<participant><participantRole><playingEntity><name>Kiwi</name></playingEntity>"
                + "</participantRole></participant>";
        assertThat(resources(allergy("", "Latex", reaction("247472004", "Hives") + second)))
                .allMatch(resource -> resource.has("reaction"))
                .extracting(resource -> CdaTypeMapper.name(resource.get("code")))
                .containsExactly("Kiwi", "Latex");
    }

    @Test
    void onlyALostClinicalFactNeedsAttention() {
        assertThat(attention(medication("Warfarin", "<repeatNumber value='3'/><author>" + id("1") + "</author>")))
                .isEmpty();
        assertThat(attention(medication("Warfarin", "<doseQuantity value='1,5'/>")))
                .singleElement()
                .asString()
                .contains("Warfarin", "dosage");
        assertThat(attention(medication("Warfarin", reaction("131148009", "Bleeding"))))
                .singleElement()
                .asString()
                .contains("Warfarin", "reaction");
        assertThat(attention(measurement(2, "2823-3", "<value value='1'/><value value='2'/>")))
                .singleElement()
                .asString()
                .contains("2823-3");
        assertThat(translate("", entry("substanceAdministration", 16, "", "<doseQuantity value='5'/>"))
                        .attention())
                .extracting(MessageWarning::missingType)
                .containsExactly("MedicationStatement");
    }

    @Test
    void authorStandsInForAMissingCustodian() {
        String author = "<author><assignedAuthor><representedOrganization>" + id("7")
                + "<name>Elm Street</name></representedOrganization></assignedAuthor></author>";
        JsonNode custodian = translate(author, "").document().create().path("custodian");
        assertThat(custodian.path("display").asText()).isEqualTo("Elm Street");
        assertThat(custodian.at("/identifier/value").asText()).isEqualTo("7");
    }
}
