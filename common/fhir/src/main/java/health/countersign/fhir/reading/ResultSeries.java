package health.countersign.fhir.reading;

import static health.countersign.fhir.reading.Codings.LOINC;
import static health.countersign.fhir.reading.Codings.SNOMED;
import static health.countersign.fhir.reading.Codings.systemOf;
import static health.countersign.fhir.reading.DataTypeFormatter.formatConcept;
import static health.countersign.fhir.reading.DataTypeFormatter.formatReference;
import static health.countersign.fhir.reading.FhirJson.many;
import static health.countersign.fhir.reading.FhirJson.text;
import static health.countersign.fhir.reading.Texts.concat;
import static health.countersign.fhir.reading.Texts.firstOf;
import static health.countersign.fhir.reading.Texts.join;
import static health.countersign.fhir.reading.Texts.prefixed;
import static health.countersign.fhir.reading.Texts.texts;
import static health.countersign.fhir.reading.Texts.when;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.reading.FhirJson.Choice;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of one test, in any unit.
 *
 * @param <T> the caller's type of entry, which holds an Observation
 * @param entries all results, newest first
 * @param latest the newest result that has a value and was not canceled; the most severe of several at one instant
 * @param severity the severity of that result
 */
public record ResultSeries<T>(List<T> entries, T latest, Severity severity) {
    /** Epic adds this LOINC code to every vital sign. It does not identify a test. */
    private static final String ANY_VITAL_SIGN = "8716-3";

    /**
     * Groups Observations by test. Tests with a critical latest result come first, then abnormal ones, then the most
     * recent. The caller leaves out results that were entered in error.
     */
    public static <T> List<ResultSeries<T>> group(
            List<T> results, Function<T, JsonNode> resourceOf, ReadingContext context) {
        Map<List<String>, List<T>> tests = ClinicalTime.newestFirst(results, resourceOf, context.zone()).stream()
                .collect(Collectors.groupingBy(
                        result -> keyOf(resourceOf.apply(result)),
                        LinkedHashMap::new,
                        Collectors.toUnmodifiableList()));
        return tests.values().stream()
                .map(entries -> of(entries, resourceOf, context))
                .sorted(Comparator.comparing(ResultSeries::severity))
                .toList();
    }

    private static <T> ResultSeries<T> of(List<T> entries, Function<T, JsonNode> resourceOf, ReadingContext context) {
        List<T> usable = entries.stream()
                .filter(entry -> hasUsableValue(resourceOf.apply(entry)))
                .toList();
        List<T> candidates = usable.isEmpty() ? entries.subList(0, 1) : usable;
        Function<T, Instant> instantOf = entry -> ClinicalTime.instantOf(resourceOf.apply(entry), context.zone());
        Instant newest = instantOf.apply(candidates.get(0));
        return candidates.stream()
                .takeWhile(entry -> instantOf.apply(entry).equals(newest))
                .map(entry -> new ResultSeries<>(
                        entries,
                        entry,
                        Interpretation.of(resourceOf.apply(entry), context.patient())
                                .severity()))
                .min(Comparator.comparing(ResultSeries::severity))
                .orElseThrow();
    }

    /**
     * Returns a key that is equal for results of the same test, subject and body site. A standard code takes precedence
     * over a local one, because two laboratories can use one local code for different tests.
     */
    private static List<String> keyOf(JsonNode observation) {
        List<String> codes = texts(
                Codings.realCodings(observation.path("code")),
                coding -> when(
                        !text(coding, "code").equals(ANY_VITAL_SIGN),
                        prefixed(systemOf(coding) + "|", text(coding, "code"))));
        String test = Stream.of(LOINC + "|", SNOMED + "|", "")
                .flatMap(system -> codes.stream().filter(code -> code.startsWith(system)))
                .findFirst()
                .orElseGet(() -> formatConcept(observation.path("code")));
        List<String> focus =
                texts(many(observation, "focus"), each -> firstOf(text(each, "reference"), formatReference(each), "?"));
        return List.of(test, join(",", focus), formatConcept(observation.path("bodySite")));
    }

    private static boolean hasUsableValue(JsonNode observation) {
        return !text(observation, "status").equals("cancelled")
                && concat(List.of(observation), many(observation, "component")).stream()
                        .anyMatch(ResultSeries::hasValue);
    }

    private static boolean hasValue(JsonNode result) {
        Choice value = Choice.of(result, "value");
        return switch (value.type()) {
            case "Quantity" -> !text(value.value(), "value").isEmpty();
            case "CodeableConcept" -> DataTypeFormatter.isStated(value.value());
            default -> value.exists();
        };
    }
}
