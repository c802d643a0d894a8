package health.countersign.fhir.reading;

import static health.countersign.fhir.reading.Codings.HL7;
import static health.countersign.fhir.reading.Codings.SNOMED;
import static health.countersign.fhir.reading.Codings.codesIn;
import static health.countersign.fhir.reading.DataTypeFormatter.formatConcept;
import static health.countersign.fhir.reading.DataTypeFormatter.formatUnit;
import static health.countersign.fhir.reading.DataTypeFormatter.haveSameUnit;
import static health.countersign.fhir.reading.FhirJson.firstPresent;
import static health.countersign.fhir.reading.FhirJson.has;
import static health.countersign.fhir.reading.FhirJson.many;
import static health.countersign.fhir.reading.FhirJson.text;
import static health.countersign.fhir.reading.Texts.concat;
import static health.countersign.fhir.reading.Texts.distinct;
import static health.countersign.fhir.reading.Texts.enclosed;
import static health.countersign.fhir.reading.Texts.join;
import static health.countersign.fhir.reading.Texts.prefixed;
import static health.countersign.fhir.reading.Texts.texts;
import static health.countersign.fhir.reading.Texts.when;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The assessment of a result. The laboratory's own interpretation takes precedence over the reference range. */
record Interpretation(String description, Severity severity) {
    private static final String[] SYSTEMS = {HL7 + "v3-ObservationInterpretation", HL7 + "v2-0078", ""};
    private static final Set<String> CRITICAL = Set.of("HH", "LL", "AA");
    private static final Set<String> ABNORMAL = Set.of(
            "H", "L", "HU", "LU", "H>", "L<", "A", ">", "<", "POS", "DET", "RR", "WR", "R", "NS", "SYN-R", "EX", "HX",
            "LX", "CAR");
    private static final Set<String> NORMAL = Set.of("N", "NEG", "ND", "NR", "S", "SYN-S");
    private static final Map<String, String> SNOMED_SEXES = Map.of("248153007", "male", "248152002", "female");

    /** Interprets an Observation together with its components. */
    static Interpretation of(JsonNode observation, JsonNode patient) {
        // The ranges of a fetus or a donor do not depend on the patient's sex.
        String sex = when(!has(observation, "focus"), text(patient, "gender"));
        Interpretation own = ofValue(observation, sex);
        List<String> descriptions = new ArrayList<>(List.of(own.description));
        Set<Severity> severities = EnumSet.of(own.severity);
        for (JsonNode component : many(observation, "component")) {
            Interpretation part = ofValue(component, sex);
            descriptions.add(prefixed(enclosed("", formatConcept(component.path("code")), ": "), part.description));
            severities.add(part.severity);
        }
        return new Interpretation(join("; ", descriptions), Collections.min(severities));
    }

    private static Interpretation ofValue(JsonNode result, String sex) {
        List<String> codes = codesIn(result.path("interpretation"), SYSTEMS);
        List<String> descriptions = new ArrayList<>();
        for (JsonNode concept : many(result, "interpretation")) {
            List<String> known = texts(codesIn(concept, SYSTEMS), Terms.INTERPRETATIONS::find);
            descriptions.addAll(known.isEmpty() ? List.of(formatConcept(concept)) : known);
        }
        Severity severity = Severity.NONE;
        if (codes.stream().anyMatch(CRITICAL::contains)) {
            severity = Severity.CRITICAL;
        } else if (codes.stream().anyMatch(ABNORMAL::contains)) {
            severity = Severity.ABNORMAL;
        } else if (codes.stream().noneMatch(NORMAL::contains)) {
            String verdict = compareWithRanges(result, sex);
            descriptions.add(verdict);
            severity = verdict.isEmpty() ? Severity.NONE : Severity.ABNORMAL;
        }
        return new Interpretation(join(", ", distinct(descriptions)), severity);
    }

    /** With several ranges, the value is flagged only if all of them agree. */
    private static String compareWithRanges(JsonNode result, String sex) {
        JsonNode value = firstPresent(result, "valueQuantity/value", "valueInteger");
        List<String> verdicts = many(result, "referenceRange").stream()
                .filter(range -> value.isNumber()
                        && (has(range, "low") || has(range, "high"))
                        && !isForOtherSex(range, sex)
                        && !listsAbnormalValues(range))
                .map(range -> compare(value.doubleValue(), result.path("valueQuantity"), range))
                .distinct()
                .toList();
        return verdicts.size() == 1 ? verdicts.get(0) : "";
    }

    /** C-CDA documents also list the ranges of abnormal values, with their interpretation as the type. */
    private static boolean listsAbnormalValues(JsonNode range) {
        return codesIn(range.path("type"), SYSTEMS).stream()
                .anyMatch(code -> CRITICAL.contains(code) || ABNORMAL.contains(code));
    }

    private static boolean isForOtherSex(JsonNode range, String sex) {
        JsonNode population = range.path("appliesTo");
        List<String> sexes = concat(
                texts(codesIn(population, SNOMED), code -> SNOMED_SEXES.getOrDefault(code, "")),
                codesIn(population, HL7 + "administrative-gender"));
        return !sexes.isEmpty() && SNOMED_SEXES.containsValue(sex) && !sexes.contains(sex);
    }

    /** A value such as "less than 5" lies outside a range only if every value that it stands for does. */
    private static String compare(double value, JsonNode quantity, JsonNode range) {
        String comparator = text(quantity, "comparator");
        double low = comparableLimit(range.path("low"), quantity);
        double high = comparableLimit(range.path("high"), quantity);
        if (!comparator.startsWith("<") && (value > high || (value == high && comparator.equals(">")))) {
            return "above range";
        }
        return when(
                !comparator.startsWith(">") && (value < low || (value == low && comparator.equals("<"))),
                "below range");
    }

    /** Returns NaN for a limit that is absent or in another unit. */
    private static double comparableLimit(JsonNode limit, JsonNode quantity) {
        boolean isComparable =
                limit.path("value").isNumber() && (formatUnit(limit).isEmpty() || haveSameUnit(limit, quantity));
        return isComparable ? limit.path("value").doubleValue() : Double.NaN;
    }
}
