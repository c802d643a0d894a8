package health.countersign.clinical.summary;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.Alerts;
import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.Reading;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.chart.reconcile.Line;
import health.countersign.chart.reconcile.Reconciler;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.clinical.record.RecordEntryLoader;
import health.countersign.domain.Participant;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the entries of each section of a summary. {@link ResourceReader} and {@link Reconciler} decide what is
 * current and how it reads, so the summary agrees with {@code countersign card} and the record page.
 */
final class SummarySectionSelector {
    private static final Set<Group> LISTED_GROUPS = EnumSet.of(Group.CURRENT, Group.UNCERTAIN, Group.ABSENT);

    private final MedicalRecordReader record;
    private final ReadingContext context;
    private final RecordEntryLoader loader;
    private final Reconciler<CurrentResourceVersion> reconciler;
    private final List<Line<CurrentResourceVersion>> latestResults;

    /** One fact of a section, with the entries that state it. */
    private record Selected(Reading reading, String text, List<RecordEntry<CurrentResourceVersion>> entries) {}

    SummarySectionSelector(
            MedicalRecordReader record,
            Predicate<CurrentResourceVersion> isAllowed,
            ReadingContext context,
            boolean isOnePerson) {
        this.record = record;
        this.context = context;
        this.loader = new RecordEntryLoader(record, isAllowed, context, isOnePerson);
        this.reconciler = loader.reconciler();
        this.latestResults = reconciler.results().stream()
                .flatMap(series -> series.latest().stream())
                .toList();
    }

    /** Returns the required sections, and the other sections that have entries. */
    List<SectionContent> select() {
        return Stream.of(SummarySection.values())
                .flatMap(section -> Optional.of(lines(section))
                        .filter(lines -> section.isRequired() || !lines.isEmpty())
                        .map(lines -> new SectionContent(section, lines, notes(section), isWithheld(section)))
                        .stream())
                .toList();
    }

    /** Returns one line for each distinct text, so that equal entries of several organizations share a line. */
    private List<SectionContent.Line> lines(SummarySection section) {
        Map<String, List<RecordEntry<CurrentResourceVersion>>> byText = select(section)
                .sorted(Comparator.comparing((Selected each) -> each.reading().group())
                        .thenComparing(each -> each.reading().severity()))
                .collect(Collectors.groupingBy(
                        Selected::text,
                        LinkedHashMap::new,
                        Collectors.flatMapping(each -> each.entries().stream(), Collectors.toList())));
        return byText.entrySet().stream()
                .map(line -> new SectionContent.Line(
                        line.getKey(),
                        line.getValue().stream().map(RecordEntry::item).toList(),
                        line.getValue().stream()
                                .map(this::sourceName)
                                .distinct()
                                .sorted()
                                .toList()))
                .toList();
    }

    private Stream<Selected> select(SummarySection section) {
        return switch (section) {
            case PROBLEMS -> listed(Reconciler.FactList.PROBLEMS);
            case ALLERGIES -> listed(Reconciler.FactList.ALLERGIES);
            case MEDICATIONS -> listed(Reconciler.FactList.MEDICATIONS);
            case IMMUNIZATIONS ->
                reconciler.lines(Reconciler.FactList.IMMUNIZATIONS).stream().map(this::describe);
            case RESULTS, VITAL_SIGNS ->
                latestResults.stream()
                        .filter(line -> (line.reading().group() == Group.VITAL_SIGNS)
                                == (section == SummarySection.VITAL_SIGNS))
                        .map(this::describe);
            case PROCEDURES -> unreconciled(section, resource -> true);
            // A Device without a patient is equipment, such as a laboratory's analyzer.
            case DEVICES -> unreconciled(section, resource -> resource.has("patient") || resource.has("subject"));
            case ALERTS, ADVANCE_DIRECTIVES -> unreconciled(section, resource -> Alerts.isAlert(resource, context));
        };
    }

    private Stream<Selected> listed(Reconciler.FactList list) {
        return reconciler.lines(list).stream()
                .filter(line -> LISTED_GROUPS.contains(line.reading().group()))
                .map(this::describe);
    }

    private Selected describe(Line<CurrentResourceVersion> line) {
        String variants = line.variants().stream()
                .map(member ->
                        " [" + sourceName(member.entry()) + member.roleSuffix() + ": " + text(member.reading()) + "]")
                .collect(Collectors.joining());
        String rivals = line.rivals().stream()
                .map(rival -> " [" + rival.describeSource(this::nameOf) + ": " + text(rival.reading()) + "]")
                .collect(Collectors.joining());
        return new Selected(
                line.reading(),
                text(line.reading()) + variants + rivals,
                line.current().stream().map(Line.Member::entry).toList());
    }

    private Stream<Selected> unreconciled(SummarySection section, Predicate<JsonNode> belongs) {
        List<RecordEntry<CurrentResourceVersion>> all = section.sourceTypes().stream()
                .flatMap(type -> loader.entriesOf(type).stream())
                .filter(entry -> !ResourceReader.isEnteredInError(entry.resource()) && belongs.test(entry.resource()))
                .toList();
        return ClinicalTime.newestFirst(all, RecordEntry::resource, context.zone()).stream()
                .map(entry -> {
                    Reading reading = ResourceReader.read(entry.resource(), entry.context());
                    return new Selected(reading, text(reading), List.of(entry));
                });
    }

    private static String text(Reading reading) {
        return Stream.concat(Stream.of(reading.title(), reading.summary()), reading.notes().stream())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private String sourceName(RecordEntry<CurrentResourceVersion> entry) {
        return reconciler.attributionOf(entry, this::nameOf).describe();
    }

    private String nameOf(String member) {
        return record.nameOf(Participant.parse(member));
    }

    private List<String> notes(SummarySection section) {
        List<String> notes = new ArrayList<>();
        record.warnings(Set.copyOf(section.sourceTypes())).forEach(warning -> notes.add(warning.text()));
        if (section.sourceTypes().stream().anyMatch(type -> !record.scopesCoverAll(type))) {
            notes.add("Entries may be missing, because the access token does not cover all entries of this section.");
        }
        return notes;
    }

    private boolean isWithheld(SummarySection section) {
        return section.sourceTypes().stream().noneMatch(record.access()::allows);
    }
}
