package health.countersign.chart.reading;

import static health.countersign.chart.reading.DataTypeFormatter.formatUnit;
import static health.countersign.chart.reading.DataTypeFormatter.haveSameUnit;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.has;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.fhir.value.FhirJson;
import java.util.List;

/** The position of a value relative to its reference ranges. */
enum RangePosition {
    ABOVE,
    BELOW,
    WITHIN,
    /** The value is a number, but it has no comparable range, or its ranges disagree. */
    UNKNOWN,
    /** The value is not a number, or the laboratory has interpreted it. */
    NOT_COMPARED;

    /** Compares the value of an Observation or a component with ranges, which must all agree. */
    static RangePosition of(JsonNode result, List<JsonNode> ranges) {
        if (has(result, "valueRange")) {
            // A count such as 5 to 10 per field has a position only if both of its limits have that position.
            RangePosition low = ofQuantity(result.at("/valueRange/low"), ranges);
            return low == ofQuantity(result.at("/valueRange/high"), ranges) ? low : UNKNOWN;
        }
        JsonNode quantity = quantityOf(result);
        if (!quantity.path("value").isNumber()) {
            // A number with a unit or an ambiguous separator is not parsed, and must not look as if it were in range.
            return !FhirJson.many(result, "referenceRange").isEmpty()
                            && RangeTextParser.startsWithNumber(text(result, "valueString"))
                    ? UNKNOWN
                    : NOT_COMPARED;
        }
        return ofQuantity(quantity, ranges);
    }

    private static RangePosition ofQuantity(JsonNode quantity, List<JsonNode> ranges) {
        if (!quantity.path("value").isNumber()) {
            return UNKNOWN;
        }
        List<RangePosition> positions = ranges.stream()
                .map(range -> hasLimit(range) ? range : RangeTextParser.parseRange(text(range, "text"), quantity))
                .filter(RangePosition::hasLimit)
                .map(range -> compare(quantity, range))
                .distinct()
                .toList();
        return positions.size() == 1 ? positions.get(0) : UNKNOWN;
    }

    /** Returns the flag of a value outside its ranges, or an empty string. */
    String flag() {
        return when(this == ABOVE, Phrase.ABOVE_RANGE.text()) + when(this == BELOW, Phrase.BELOW_RANGE.text());
    }

    private static JsonNode quantityOf(JsonNode result) {
        if (has(result, "valueInteger")) {
            return JsonNodeFactory.instance.objectNode().set("value", result.path("valueInteger"));
        }
        return has(result, "valueQuantity")
                ? result.path("valueQuantity")
                : RangeTextParser.parseQuantity(text(result, "valueString"));
    }

    private static boolean hasLimit(JsonNode range) {
        return has(range, "low") || has(range, "high");
    }

    /** A value such as "less than 5" lies outside or within a range only if every value that it stands for does. */
    private static RangePosition compare(JsonNode quantity, JsonNode range) {
        double value = quantity.path("value").doubleValue();
        String comparator = text(quantity, "comparator");
        double low = comparableLimit(range.path("low"), quantity);
        double high = comparableLimit(range.path("high"), quantity);
        boolean isUpperBound = comparator.startsWith("<");
        boolean isLowerBound = comparator.startsWith(">");
        boolean excludesHigh =
                comparator.equals(">") || text(range, "high", "comparator").equals("<");
        if (!isUpperBound && (value > high || (value == high && excludesHigh))) {
            return ABOVE;
        }
        boolean excludesLow =
                comparator.equals("<") || text(range, "low", "comparator").equals(">");
        if (!isLowerBound && (value < low || (value == low && excludesLow))) {
            return BELOW;
        }
        boolean meetsHigh = !has(range, "high") || (!isLowerBound && value <= high);
        boolean meetsLow = !has(range, "low") || (isUpperBound ? low == 0 : value >= low);
        return meetsHigh && meetsLow ? WITHIN : UNKNOWN;
    }

    /** Returns NaN for a limit that is absent or in another unit. */
    static double comparableLimit(JsonNode limit, JsonNode quantity) {
        boolean isComparable =
                limit.path("value").isNumber() && (formatUnit(limit).isEmpty() || haveSameUnit(limit, quantity));
        return isComparable ? limit.path("value").doubleValue() : Double.NaN;
    }
}
