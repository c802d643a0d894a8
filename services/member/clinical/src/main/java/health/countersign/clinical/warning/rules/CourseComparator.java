package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.RecordedTime;
import java.util.List;
import java.util.Set;

/** Decides whether two entries with a common substance describe one treatment, and so are no duplicates. */
final class CourseComparator {
    private CourseComparator() {}

    /**
     * Compares a medication with another one.
     *
     * @param isStored whether the medication is already in the record, so that the other entry can report on it
     */
    static <T> boolean isOneTreatment(Medication<T> medication, boolean isStored, Medication<T> other) {
        if (areLinked(medication, other) || follows(medication, other) || follows(other, medication)) {
            return true;
        }
        if (!medication.mayBeSameProduct(other)) {
            return false;
        }
        if (!medication.isOrder()) {
            return true;
        }
        return other.isOrder()
                ? areOneRegimen(medication.item().resource(), other.item().resource())
                : (isStored || other.item().stored().isEmpty()) && mayReportOn(other.item(), medication.item());
    }

    /** The dispense of a replaced order is linked too. Two orders that replace the same order are not. */
    private static <T> boolean areLinked(Medication<T> one, Medication<T> other) {
        return EntryKeys.overlap(one.keys(), other.keys())
                || EntryKeys.overlap(one.links(), other.keys())
                || EntryKeys.overlap(one.keys(), other.links())
                || (!(one.isOrder() && other.isOrder())
                        && one.links().stream()
                                .anyMatch(link -> link.startsWith("MedicationRequest/")
                                        && other.links().contains(link)));
    }

    /** A statement or a dispense that is not older than an order is taken to be about that order. */
    private static boolean mayReportOn(Item<?> report, Item<?> order) {
        RecordedTime ordered = order.time(text(order.resource(), "authoredOn"));
        RecordedTime reported = report.time(ClinicalTime.dateOf(report.resource()));
        return ordered.isKnown() && reported.isKnown() && !ordered.isAfter(reported);
    }

    /** The steps of a taper, or two strengths that make up one dose, are ordered together. */
    private static boolean areOneRegimen(JsonNode one, JsonNode other) {
        String group = EntryKeys.identifierKey(one.path("groupIdentifier"));
        Set<String> steps = stepsOf(one);
        Set<String> otherSteps = stepsOf(other);
        return (!group.isEmpty() && group.equals(EntryKeys.identifierKey(other.path("groupIdentifier"))))
                || (!steps.isEmpty()
                        && !otherSteps.isEmpty()
                        && !EntryKeys.overlap(steps, otherSteps)
                        && text(one, "authoredOn").equals(text(other, "authoredOn")));
    }

    private static Set<String> stepsOf(JsonNode order) {
        return Set.copyOf(texts(Medication.dosagesOf(order), dosage -> text(dosage, "sequence")));
    }

    /** A course follows another if it starts later, and not before the last day of the other. */
    private static boolean follows(Medication<?> later, Medication<?> earlier) {
        RecordedTime start = startOf(later.item());
        List<RecordedTime> ends = periodsOf(earlier.item().resource()).stream()
                .map(period -> earlier.item().time(text(period, "end")))
                .toList();
        return !ends.isEmpty()
                && start.hasDay()
                && ends.stream()
                        .allMatch(end -> start.isAfter(end)
                                || (end.hasDay() && !end.isAfter(start) && start.isAfter(startOf(earlier.item()))));
    }

    private static RecordedTime startOf(Item<?> item) {
        String written = ClinicalTime.dateOf(item.resource());
        return periodsOf(item.resource()).stream()
                .map(period -> item.time(firstOf(text(period, "start"), written)))
                .min(RecordedTime.OLDEST_FIRST)
                .orElseGet(() -> item.time(written));
    }

    private static List<JsonNode> periodsOf(JsonNode resource) {
        return resource.has("effectivePeriod")
                ? many(resource, "effectivePeriod")
                : Medication.dosagesOf(resource).stream()
                        .map(dosage -> dosage.at("/timing/repeat/boundsPeriod"))
                        .toList();
    }
}
