package health.countersign.clinical.summary;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The signed entries of a summary: the selected ones, and the resources that are needed to understand them. */
final class SummaryEntrySet {
    /**
     * The types that are included when an entry refers to them. Other targets, such as a visit or the diagnosis behind
     * a prescription, would bring in much of the record, including entries that are no longer current.
     */
    private static final Set<String> SUPPORTING_TYPES = Set.of(
            "Device",
            "Medication",
            "Organization",
            "Practitioner",
            "PractitionerRole",
            "RelatedPerson",
            "Specimen",
            "Substance");

    private final MedicalRecordReader record;
    private final Predicate<CurrentResourceVersion> isAllowed;
    private final FhirResourceRenderer renderer;
    private final CurrentResourceVersion patient;
    private final Map<String, CurrentResourceVersion> entries = new LinkedHashMap<>();

    SummaryEntrySet(
            MedicalRecordReader record, CurrentResourceVersion patient, Predicate<CurrentResourceVersion> isAllowed) {
        this.record = record;
        this.isAllowed = isAllowed;
        this.renderer = new FhirResourceRenderer(record.resources(), record.access());
        this.patient = patient;
        add(patient);
    }

    static String nameOf(CurrentResourceVersion entry) {
        return entry.type() + "/" + entry.name();
    }

    /** Adds an entry and, transitively, the supporting resources that it refers to. */
    void add(CurrentResourceVersion entry) {
        Deque<CurrentResourceVersion> pending = new ArrayDeque<>(List.of(entry));
        while (!pending.isEmpty()) {
            CurrentResourceVersion next = pending.remove();
            if (entries.putIfAbsent(nameOf(next), next) == null) {
                JsonNode tree = record.resources().tree(next);
                FoundReference.in(tree)
                        .map(found -> tree.at(found.pointer()).path("reference").asText())
                        .flatMap(reference -> renderer.links(next.card()).find(reference).stream())
                        .filter(this::isSupporting)
                        .forEach(pending::add);
            }
        }
    }

    private boolean isSupporting(CurrentResourceVersion target) {
        return SUPPORTING_TYPES.contains(target.type())
                && !entries.containsKey(nameOf(target))
                && (target.isInDirectory() || record.cards().contains(target.card()))
                && isAllowed.test(target);
    }

    /** Renders the entries, starting with the Patient. */
    List<RenderedResource> render() {
        return entries.values().stream()
                .map(entry -> renderer.renderForDocument(entry, reference -> targetName(entry, reference)))
                .toList();
    }

    /** An IPS has exactly one Patient, so references to the Patients of linked cards lead to that one. */
    private Optional<String> targetName(CurrentResourceVersion entry, String reference) {
        return renderer.links(entry.card())
                .find(reference)
                .map(target -> isSamePerson(target) && !entry.equals(patient) ? patient : target)
                .map(SummaryEntrySet::nameOf)
                .filter(entries::containsKey);
    }

    private boolean isSamePerson(CurrentResourceVersion target) {
        return target.type().equals(patient.type()) && record.cards().contains(target.card());
    }
}
