package health.countersign.fhirapi.summary;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.reading.Alerts;
import health.countersign.fhir.reading.ClinicalTime;
import health.countersign.fhir.reading.Group;
import health.countersign.fhir.reading.Reading;
import health.countersign.fhir.reading.ReadingContext;
import health.countersign.fhir.reading.ResourceReader;
import health.countersign.fhir.reading.ResultSeries;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the entries of each section of a summary. {@link ResourceReader} decides what is current and how it reads, so
 * the summary agrees with {@code countersign card} and the record page.
 */
final class SummarySectionSelector {
    private static final Set<Group> LISTED_GROUPS = EnumSet.of(Group.CURRENT, Group.UNCERTAIN, Group.ABSENT);

    private final MedicalRecordReader record;
    private final Predicate<CurrentResourceVersion> isAllowed;
    private final ReadingContext context;
    private final FhirResourceRenderer renderer;
    private final Map<String, List<Candidate>> byType = new HashMap<>();

    private record Candidate(CurrentResourceVersion entry, JsonNode resource) {}

    private record Selected(CurrentResourceVersion entry, Reading reading) {}

    SummarySectionSelector(
            MedicalRecordReader record, Predicate<CurrentResourceVersion> isAllowed, ReadingContext context) {
        this.record = record;
        this.isAllowed = isAllowed;
        this.context = context;
        this.renderer = new FhirResourceRenderer(record.resources());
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
        Map<String, List<CurrentResourceVersion>> byText = select(section)
                .sorted(Comparator.comparing((Selected each) -> each.reading().group())
                        .thenComparing(each -> each.reading().severity()))
                .collect(Collectors.groupingBy(
                        each -> text(each.reading()),
                        LinkedHashMap::new,
                        Collectors.mapping(Selected::entry, Collectors.toList())));
        return byText.entrySet().stream()
                .map(line -> new SectionContent.Line(line.getKey(), line.getValue(), authors(line.getValue())))
                .toList();
    }

    private Stream<Selected> select(SummarySection section) {
        List<Candidate> all = ClinicalTime.newestFirst(
                section.sourceTypes().stream()
                        .flatMap(type -> byType.computeIfAbsent(type, this::load).stream())
                        .toList(),
                Candidate::resource,
                context.zone());
        return switch (section) {
            case PROBLEMS, ALLERGIES, MEDICATIONS ->
                all.stream()
                        .map(this::read)
                        .filter(each -> LISTED_GROUPS.contains(each.reading().group()));
            case RESULTS -> latest(all).filter(each -> each.reading().group() != Group.VITAL_SIGNS);
            case VITAL_SIGNS -> latest(all).filter(each -> each.reading().group() == Group.VITAL_SIGNS);
            case IMMUNIZATIONS, PROCEDURES -> all.stream().map(this::read);
            // A Device without a patient is equipment, such as a laboratory's analyzer.
            case DEVICES ->
                all.stream()
                        .filter(each -> each.resource().has("patient")
                                || each.resource().has("subject"))
                        .map(this::read);
            case ALERTS, ADVANCE_DIRECTIVES ->
                all.stream()
                        .filter(each -> Alerts.isAlert(each.resource(), context))
                        .map(this::read);
        };
    }

    private List<Candidate> load(String type) {
        return record.find(type).stream()
                .filter(isAllowed)
                .map(entry -> new Candidate(entry, record.resources().tree(entry)))
                .filter(each -> !ResourceReader.isEnteredInError(each.resource()))
                .toList();
    }

    private Stream<Selected> latest(List<Candidate> results) {
        return ResultSeries.group(results, Candidate::resource, context).stream()
                .map(series -> read(series.latest()));
    }

    /** Reads an entry. A reference resolves only to an allowed entry, because the narrative shows the target's name. */
    private Selected read(Candidate candidate) {
        ReadingContext onCard = context.withResolver(
                reference -> renderer.links(candidate.entry().card())
                        .find(reference.path("reference").asText())
                        .filter(isAllowed)
                        .map(record.resources()::tree));
        return new Selected(candidate.entry(), ResourceReader.read(candidate.resource(), onCard));
    }

    private static String text(Reading reading) {
        return Stream.concat(Stream.of(reading.title(), reading.summary()), reading.notes().stream())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private List<String> authors(List<CurrentResourceVersion> entries) {
        return entries.stream()
                .map(entry -> record.nameOf(record.resources().content(entry).author()))
                .distinct()
                .sorted()
                .toList();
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
