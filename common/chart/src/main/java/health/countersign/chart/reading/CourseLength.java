package health.countersign.chart.reading;

import static health.countersign.chart.reading.DataTypeFormatter.timeUnitOf;
import static health.countersign.fhir.value.FhirJson.at;
import static health.countersign.fhir.value.FhirJson.firstPresent;
import static health.countersign.fhir.value.FhirJson.has;
import static health.countersign.fhir.value.FhirJson.isTrue;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/** Computes the longest time that a course of medication can last. */
final class CourseLength {
    private static final double OPEN_ENDED = Double.NaN;
    /** The length of each unit in days. Months and years are rounded up, so that a course never ends too early. */
    private static final Map<String, Double> DAYS =
            Map.of("s", 1.0 / 86_400, "min", 1.0 / 1440, "h", 1.0 / 24, "d", 1.0, "wk", 7.0, "mo", 31.0, "a", 366.0);

    /** A single dose that has just been ordered is still to be given. */
    private static final double SINGLE_DOSE_DAYS = 1;

    private CourseLength() {}

    /**
     * Returns the length in days, or NaN if a step is open-ended. Dosages without sequence numbers follow each other.
     */
    static double inDays(List<JsonNode> dosages) {
        if (dosages.isEmpty()) {
            return OPEN_ENDED;
        }
        return DosageFormatter.steps(dosages)
                .orElseGet(() -> dosages.stream().map(List::of).toList())
                .stream()
                .mapToDouble(step ->
                        step.stream().mapToDouble(CourseLength::daysOf).max().orElseThrow())
                .sum();
    }

    /** Returns the longest time that a Duration stands for, or NaN if it is unknown. */
    static double durationInDays(JsonNode duration) {
        return text(duration, "comparator").startsWith(">")
                ? OPEN_ENDED
                : number(duration.path("value")) * unitInDays(duration);
    }

    /** Returns the length of a Duration's unit, or NaN if it is unknown. */
    static double unitInDays(JsonNode duration) {
        return DAYS.getOrDefault(timeUnitOf(duration), OPEN_ENDED);
    }

    private static double daysOf(JsonNode dosage) {
        JsonNode repeat = at(dosage, "timing", "repeat");
        JsonNode bounds = firstPresent(repeat, "boundsDuration", "boundsRange/high");
        if (has(bounds)) {
            return durationInDays(bounds);
        }
        if (isTrue(dosage, "asNeededBoolean") || has(dosage, "asNeededCodeableConcept") || has(repeat, "dayOfWeek")) {
            return OPEN_ENDED;
        }
        double count = number(firstPresent(repeat, "countMax", "count"));
        double periods = count / repeat.path("frequency").asDouble(1);
        return count == 1
                ? SINGLE_DOSE_DAYS
                : periods
                        * number(firstPresent(repeat, "periodMax", "period"))
                        * DAYS.getOrDefault(text(repeat, "periodUnit"), OPEN_ENDED);
    }

    private static double number(JsonNode value) {
        return value.isNumber() ? value.doubleValue() : OPEN_ENDED;
    }
}
