package health.countersign.clinical.cds;

import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.Reading;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.chart.reading.Severity;
import health.countersign.chart.reading.Texts;
import health.countersign.chart.reconcile.AlertFinder;
import health.countersign.chart.reconcile.Attribution;
import health.countersign.chart.reconcile.Line;
import health.countersign.chart.reconcile.Reconciler;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.chart.reconcile.Rival;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.chart.warning.Level;
import health.countersign.chart.warning.WarningKind;
import health.countersign.clinical.record.RecordSubject;
import health.countersign.clinical.warning.RecordChecker;
import health.countersign.clinical.warning.rules.WarningEvaluator;
import health.countersign.domain.Participant;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.store.entry.CurrentResourceVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the cards of {@code patient-view}: the facts that matter now and that the caller's EHR does not have. Each
 * topic has at most one card.
 */
final class PatientViewCardBuilder {
    private static final int MAX_LINES = 20;

    /** The age up to which a critical result is shown. */
    private static final Duration RECENT = Duration.ofDays(90);

    private static final String PENDING = "not yet countersigned";
    private static final String OBSERVATION = "Observation";
    private static final String EMERGENCY = "emergency threshold reached";
    private static final Set<String> TYPES = Stream.concat(
                    AlertFinder.TYPES.stream(),
                    Stream.of("AllergyIntolerance", "MedicationRequest", "MedicationStatement", "MedicationDispense"))
            .collect(Collectors.toUnmodifiableSet());

    private final RecordChecker checker;
    private final MedicalRecordReader record;
    private final ForeignAuthorFinder foreignAuthors;

    /**
     * One fact.
     *
     * @param entries the entries that state the fact and are missing from the EHR
     * @param variants the statements that disagree or have another dosage
     * @param namesSources false if the text is from an entry of the EHR, and the others say something else
     */
    private record Fact(
            Reading reading,
            List<RecordEntry<CurrentResourceVersion>> entries,
            List<String> variants,
            boolean namesSources) {}

    PatientViewCardBuilder(RecordChecker checker) {
        this.checker = checker;
        this.record = checker.record();
        this.foreignAuthors = new ForeignAuthorFinder(checker);
    }

    List<CdsCard> build() {
        List<SearchWarning> gaps = record.warnings(TYPES).stream()
                .filter(gap -> !gap.code().equals(SearchWarning.UNDECIDED))
                .toList();
        boolean isOnePerson = RecordSubject.of(record, gaps).isOnePerson();
        return Stream.of(
                        card("critical-results", Level.CRITICAL, "Critical results", criticalResults(isOnePerson)),
                        card("allergies", Level.WARNING, "Allergies", listed(Reconciler.FactList.ALLERGIES)),
                        card("alerts", Level.WARNING, "Alerts", alerts(isOnePerson)),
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
    private Stream<Fact> criticalResults(boolean isOnePerson) {
        List<RecordEntry<CurrentResourceVersion>> recent =
                checker.entriesOf(OBSERVATION).stream().filter(this::isRecent).toList();
        Reconciler<CurrentResourceVersion> results = new Reconciler<>(
                type -> type.equals(OBSERVATION) ? recent : checker.entriesOf(type),
                isOnePerson,
                checker.context().zone());
        return results.results().stream()
                .flatMap(series -> series.latest().stream())
                .map(PatientViewCardBuilder::markEmergency)
                .filter(line -> line.reading().severity() == Severity.CRITICAL)
                .map(this::fact);
    }

    /** Makes a vital sign at an emergency threshold critical. It then no longer reads as "not assessed". */
    private static Line<CurrentResourceVersion> markEmergency(Line<CurrentResourceVersion> line) {
        if (line.current().stream().noneMatch(member -> WarningEvaluator.isEmergency(member.entry()))) {
            return line;
        }
        Reading own = line.reading();
        Reading marked = new Reading(
                own.title(),
                own.group(),
                Severity.CRITICAL,
                Texts.concat(own.labels(), List.of(EMERGENCY)),
                Texts.texts(own.details(), detail -> detail.replaceFirst("(^|; other values )not assessed$", "")),
                own.notes());
        return line.withReading(marked);
    }

    /** An undated result may be recent. */
    private boolean isRecent(RecordEntry<CurrentResourceVersion> result) {
        Instant time =
                ClinicalTime.instantOf(result.resource(), checker.context().zone());
        return time.equals(Instant.MIN) || time.isAfter(checker.context().now().minus(RECENT));
    }

    /** A status that is observed repeatedly is listed once for each of its values, with the newest entry. */
    private Stream<Fact> alerts(boolean isOnePerson) {
        Map<String, Fact> facts = new LinkedHashMap<>();
        for (RecordEntry<CurrentResourceVersion> entry : new AlertFinder<>(
                        checker::entriesOf, checker.context(), isOnePerson)
                .find(foreignAuthors::isMissingFromEhr)) {
            boolean isStatus = entry.item().type().equals(OBSERVATION);
            Reading own = ResourceReader.read(entry.resource(), entry.context());
            Reading reading = isStatus ? withValueInTitle(own) : own;
            facts.putIfAbsent(
                    isStatus ? reading.title() + reading.labels() + reading.notes() : entry.name(),
                    new Fact(reading, List.of(entry), List.of(), true));
        }
        return facts.values().stream();
    }

    /** A card's summary has only titles, and a title such as "Pregnancy status" says nothing without its value. */
    private static Reading withValueInTitle(Reading status) {
        return new Reading(
                Texts.join(": ", status.title(), Texts.firstOf(status.details())),
                status.group(),
                status.severity(),
                status.labels(),
                status.details().stream().skip(1).toList(),
                status.notes());
    }

    /** An EHR knows at most one side of a conflict within an entry. */
    private Fact fact(Line<CurrentResourceVersion> line) {
        Stream<String> variants = line.variants().stream()
                .map(member -> sourceOf(member.entry()) + member.roleSuffix() + ": " + textOf(member.reading()));
        Stream<String> rivals = line.rivals().stream()
                .map(rival -> rival.describeSource(this::nameOf) + ": " + textOf(rival.reading()));
        return new Fact(
                line.reading(),
                line.current().stream()
                        .map(Line.Member::entry)
                        .filter(entry -> foreignAuthors.isMissingFromEhr(entry)
                                || !Rival.of(entry).isEmpty())
                        .toList(),
                Stream.concat(variants, rivals).toList(),
                line.variants().isEmpty()
                        || foreignAuthors.isMissingFromEhr(
                                line.members().getFirst().entry()));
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
        boolean areForeign =
                facts.stream().allMatch(fact -> fact.entries().stream().anyMatch(foreignAuthors::isForeign));
        String origin = areForeign ? " from other organizations" : " in the shared record";
        return Optional.of(new CdsCard(topic, level, summary(heading + origin, facts), list + rest));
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
        return "- " + Markdown.escape(textOf(fact.reading()) + Texts.when(fact.namesSources(), " — " + sources))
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
        Attribution attribution = checker.reconciler().attributionOf(entry, this::nameOf);
        return attribution.recordedBy()
                + (date.isEmpty() ? "" : ", " + ClinicalTime.formatDay(date))
                + (attribution.changedBy().isEmpty()
                        ? unnamedAuthorOf(entry)
                        : ", changed by " + attribution.changedBy())
                + (checker.isPending(entry) ? " (" + PENDING + ")" : "")
                + (ConfidentialityCodes.ofResource(entry.resource()).isPresent() ? " (restricted entry)" : "");
    }

    /** Explains why an entry is listed although the caller's organization wrote its first and its current version. */
    private String unnamedAuthorOf(RecordEntry<CurrentResourceVersion> entry) {
        return foreignAuthors
                .find(entry)
                .filter(member -> entry.author()
                        .equals(record.access().caller().organization().value()))
                .map(member -> ", based on an entry from " + nameOf(member))
                .orElse("");
    }

    private String nameOf(String member) {
        return record.nameOf(Participant.parse(member));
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
