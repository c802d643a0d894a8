package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.DataFiles;
import health.countersign.chart.reading.ResourceReader;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A FHIR Quantity with a numeric value.
 *
 * @param unit the UCUM code, or else the written unit, in lower case and without brackets, spaces and degree signs
 * @param comparator such as {@code <}, or an empty string
 * @param label the quantity as a clinician reads it
 */
record Quantity(double value, String unit, String comparator, String label) {
    private static final Pattern DECORATION = Pattern.compile("[\\[\\]{}°º .]");

    static Optional<Quantity> of(JsonNode quantity) {
        JsonNode value = quantity.path("value");
        if (!value.isNumber()) {
            return Optional.empty();
        }
        boolean isUcum = text(quantity, "system").equals("http://unitsofmeasure.org");
        String unit = firstOf(when(isUcum, text(quantity, "code")), text(quantity, "unit"), text(quantity, "code"));
        return Optional.of(new Quantity(
                value.doubleValue(),
                DECORATION.matcher(unit.toLowerCase(Locale.ROOT)).replaceAll(""),
                text(quantity, "comparator"),
                ResourceReader.formatQuantity(quantity)));
    }

    /** Returns a table of conversion factors, from a list such as "kg=1000 g=1". */
    static Map<String, Double> factors(String list) {
        return DataFiles.split(list, " ").stream()
                .map(pair -> pair.split("=", -1))
                .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> Double.valueOf(pair[1])));
    }

    /** Returns whether the true value can be lower than the stated one. */
    boolean isUpperBound() {
        return comparator.startsWith("<");
    }

    boolean isLowerBound() {
        return comparator.startsWith(">");
    }
}
