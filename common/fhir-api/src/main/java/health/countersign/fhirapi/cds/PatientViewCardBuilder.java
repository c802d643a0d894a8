package health.countersign.fhirapi.cds;

import health.countersign.domain.OrganizationId;
import health.countersign.fhir.reading.Alerts;
import health.countersign.fhir.reading.ClinicalTime;
import health.countersign.fhir.reading.Group;
import health.countersign.fhir.reading.Reading;
import health.countersign.fhir.reading.ResourceReader;
import health.countersign.fhir.reading.Severity;
import health.countersign.fhir.reading.Texts;
import health.countersign.fhir.reconcile.Line;
import health.countersign.fhir.reconcile.Reconciler;
import health.countersign.fhir.reconcile.RecordEntry;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.warning.ClinicalWarning;
import health.countersign.fhir.warning.Level;
import health.countersign.fhir.warning.WarningKind;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.fhirapi.search.RecordSubject;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.fhirapi.warning.RecordChecker;
import health.countersign.store.entry.CurrentResourceVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the cards of {@code patient-view}: what other organizations have recorded that matters now. Each topic has at
 * most one card.
 */
final class PatientViewCardBuilder {
    private static final int MAX_LINES = 20;

    /** The age up to which a critical result is shown. */
    private static final Duration RECENT = Duration.ofDays(90);

    private static final String PENDING = "not yet countersigned";
    private static final String OBSERVATION = "Observation";
    private static final List<String> ALERT_TYPES =
            List.of("Flag", "Consent", "Condition", "ServiceRequest", OBSERVATION);
    private static final Set<String> TYPES = Stream.concat(
                    ALERT_TYPES.stream(),
                    Stream.of("AllergyIntolerance", "MedicationRequest", "MedicationStatement", "MedicationDispense"))
            .collect(Collectors.toUnmodifiableSet());

    private final RecordChecker checker;
    private final MedicalRecordReader record;

    /**
     * One fact.
     *
     * @param entries the entries of other organizations that state the fact
     * @param variants the statements that disagree or have another dosage
     */
    private record Fact(Reading reading, List<RecordEntry<CurrentResourceVersion>> entries, List<String> variants) {}

    PatientViewCardBuilder(RecordChecker checker) {
        this.checker = checker;
        this.record = checker.record();
    }

    List<CdsCard> build() {
        List<SearchWarning> gaps = record.warnings(TYPES).stream()
                .filter(gap -> !gap.code().equals(SearchWarning.UNDECIDED))
                .toList();
        return Stream.of(
                        card("critical-results", Level.CRITICAL, "Critical results", criticalResults(gaps)),
                        card("allergies", Level.WARNING, "Allergies", listed(Reconciler.FactList.ALLERGIES)),
                        card("alerts", Level.WARNING, "Alerts", alerts()),
                        card("medications", Level.INFO, "Medications", listed(Reconciler.FactList.MEDICATIONS)),
                        incomplete(gaps))
                .flatMap(Optional::stream)
                .toList();
    }

    private Stream<Fact> listed(Reconciler.FactList list) {
        return checker.reconciler().lines(list).stream()
                .filter(line -> line.reading().group() == Group.CURRENT
                        || line.reading().group() == Group.UNCERTAIN)
                .map(this::fact);
    }

    /** Reconciles only the recent results, because an older result cannot displace a newer one. */
    private Stream<Fact> criticalResults(List<SearchWarning> gaps) {
        List<RecordEntry<CurrentResourceVersion>> recent =
                checker.entriesOf(OBSERVATION).stream().filter(this::isRecent).toList();
        Reconciler<CurrentResourceVersion> results = new Reconciler<>(
                type -> type.equals(OBSERVATION) ? recent : checker.entriesOf(type),
                RecordSubject.of(record, gaps).isOnePerson(),
                checker.context().zone());
        return results.results().stream()
                .flatMap(series -> series.latest().stream())
                .filter(line -> line.reading().severity() == Severity.CRITICAL)
                .map(this::fact);
    }

    /** An undated result may be recent. */
    private boolean isRecent(RecordEntry<CurrentResourceVersion> result) {
        Instant time =
                ClinicalTime.instantOf(result.resource(), checker.context().zone());
        return time.equals(Instant.MIN) || time.isAfter(checker.context().now().minus(RECENT));
    }

    private Stream<Fact> alerts() {
        return ALERT_TYPES.stream()
                .flatMap(type -> checker.entriesOf(type).stream())
                .filter(entry -> isForeign(entry) && Alerts.isAlert(entry.resource(), entry.context()))
                .filter(entry -> !ResourceReader.isEnteredInError(entry.resource()))
                .map(entry ->
                        new Fact(ResourceReader.read(entry.resource(), entry.context()), List.of(entry), List.of()));
    }

    private Fact fact(Line<CurrentResourceVersion> line) {
        return new Fact(
                line.reading(),
                line.current().stream()
                        .map(Line.Member::entry)
                        .filter(this::isForeign)
                        .toList(),
                line.variants().stream()
                        .map(member -> sourceOf(member.entry()) + member.roleSuffix() + ": " + textOf(member.reading()))
                        .toList());
    }

    private boolean isForeign(RecordEntry<CurrentResourceVersion> entry) {
        return !entry.author().equals(record.access().caller().organization().value());
    }

    private Optional<CdsCard> card(String topic, Level level, String heading, Stream<Fact> candidates) {
        List<Fact> facts = candidates
                .filter(fact -> !fact.entries().isEmpty())
                .sorted(Comparator.comparing((Fact fact) -> fact.reading().severity())
                        .thenComparing(fact -> fact.reading().group()))
                .toList();
        if (facts.isEmpty()) {
            return Optional.empty();
        }
        String list = facts.stream().limit(MAX_LINES).map(this::listItem).collect(Collectors.joining("\n"));
        String rest = facts.size() > MAX_LINES
                ? "\n\nThe shared record has %d more.".formatted(facts.size() - MAX_LINES)
                : "";
        return Optional.of(
                new CdsCard(topic, level, summary(heading + " from other organizations", facts), list + rest));
    }

    /** Names as many facts as fit. A fact is never cut, because its labels can change the meaning of its title. */
    private String summary(String heading, List<Fact> facts) {
        String summary = heading + ": " + facts.size();
        List<String> names = new ArrayList<>();
        for (Fact fact : facts) {
            List<String> labels = Texts.concat(
                    fact.reading().labels(),
                    fact.entries().stream().allMatch(checker::isPending) ? List.of(PENDING) : List.of());
            names.add(fact.reading().title() + (labels.isEmpty() ? "" : " (" + String.join(", ", labels) + ")"));
            int rest = facts.size() - names.size();
            String longer = Markdown.oneLine(
                    heading + ": " + String.join("; ", names) + (rest > 0 ? "; and " + rest + " more" : ""));
            if (longer.length() > ClinicalWarning.MAX_SUMMARY_LENGTH) {
                break;
            }
            summary = longer;
        }
        return summary;
    }

    private String listItem(Fact fact) {
        String sources = fact.entries().stream().map(this::sourceOf).distinct().collect(Collectors.joining("; "));
        return "- " + Markdown.escape(textOf(fact.reading()) + " — " + sources)
                + fact.variants().stream()
                        .map(variant -> "\n  - " + Markdown.escape(variant))
                        .collect(Collectors.joining());
    }

    private static String textOf(Reading reading) {
        return Stream.concat(Stream.of(reading.title(), reading.summary()), reading.notes().stream())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private String sourceOf(RecordEntry<CurrentResourceVersion> entry) {
        String date = ClinicalTime.dateOf(entry.resource());
        return checker.reconciler().sourceOf(entry).describe(record.nameOf(new OrganizationId(entry.author())))
                + (date.isEmpty() ? "" : ", " + ClinicalTime.formatDay(date))
                + (checker.isPending(entry) ? " (" + PENDING + ")" : "")
                + (ConfidentialityCodes.ofResource(entry.resource()).isPresent() ? " (restricted entry)" : "");
    }

    private Optional<CdsCard> incomplete(List<SearchWarning> gaps) {
        List<String> reasons =
                new ArrayList<>(gaps.stream().map(SearchWarning::text).toList());
        if (!TYPES.stream().allMatch(record::scopesCoverAll)) {
            reasons.add("This system is allowed to read only some of the entries.");
        }
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(new CdsCard(
                        WarningKind.NOT_CHECKED.code(),
                        Level.INFO,
                        "The shared record may be incomplete, so allergies, medications or results may be missing",
                        Markdown.paragraphs(String.join("\n", reasons))));
    }
}
