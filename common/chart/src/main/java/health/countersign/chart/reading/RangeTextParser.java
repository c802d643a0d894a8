package health.countersign.chart.reading;

import static health.countersign.chart.reading.DataTypeFormatter.formatUnit;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses reference ranges and values that a laboratory sent as text, such as "3.5-5.1 mmol/L" or "up to 200". */
final class RangeTextParser {
    private static final int MAX_LENGTH = 80;
    private static final String NUMBER = "([+-]?(?:\\d+(?:[.,]\\d+)?|\\.\\d+))";
    private static final Pattern TWO_LIMITS = Pattern.compile(NUMBER + " ?(?:-|to|bis) ?" + NUMBER);
    private static final Pattern ONE_LIMIT = Pattern.compile("([<>]=?|[≤≥]|up to|less than|greater than)? ?" + NUMBER);

    /** The separator in 150,000 or 4.500 can mark decimals or thousands. */
    private static final Pattern AMBIGUOUS_NUMBER = Pattern.compile("[+-]?[1-9]\\d{0,2}(,\\d{3}|\\.\\d00)");

    private static final Pattern LEADING_NUMBER = Pattern.compile("[<>≤≥= ]*[+-]?\\.?\\d");
    private static final Pattern NOT_NUMERIC = Pattern.compile("[^\\d.,]");
    private static final Map<String, String> COMPARATORS =
            Map.of("≤", "<=", "≥", ">=", "up to", "<=", "less than", "<", "greater than", ">");

    private RangeTextParser() {}

    static boolean startsWithNumber(String text) {
        return LEADING_NUMBER.matcher(text).lookingAt();
    }

    /** Parses a number with an optional comparator into a Quantity without a unit, or returns a missing node. */
    static JsonNode parseQuantity(String text) {
        Matcher parts = ONE_LIMIT.matcher(normalize(text));
        if (!parts.matches() || isAmbiguous(parts.group(2))) {
            return MissingNode.getInstance();
        }
        String comparator = Objects.requireNonNullElse(parts.group(1), "");
        return quantityOf(parts.group(2)).put("comparator", COMPARATORS.getOrDefault(comparator, comparator));
    }

    /** Returns the limits that the text of a range states for a quantity. An ambiguous text has no limits. */
    static JsonNode parseRange(String text, JsonNode quantity) {
        String bare = withoutUnit(normalize(text).replaceFirst("^\\((.*)\\)$", "$1"), quantity);
        ObjectNode range = JsonNodeFactory.instance.objectNode();
        JsonNode limit = parseQuantity(bare);
        if (!text(limit, "comparator").isEmpty()) {
            return range.set(text(limit, "comparator").startsWith("<") ? "high" : "low", limit);
        }
        Matcher limits = TWO_LIMITS.matcher(bare);
        if (limits.matches()
                && !isAmbiguous(limits.group(1), limits.group(2))
                && parseNumber(limits.group(1)) <= parseNumber(limits.group(2))) {
            range.set("low", quantityOf(limits.group(1)));
            range.set("high", quantityOf(limits.group(2)));
        }
        return range;
    }

    private static String normalize(String text) {
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            return "";
        }
        return text.toLowerCase(Locale.ROOT)
                .replaceAll("[–—−]", "-")
                .replaceAll("[ \\t\\u00a0]+", " ")
                .strip();
    }

    /** Removes the unit of the value. Any other unit or word keeps the text from being parsed. */
    private static String withoutUnit(String text, JsonNode quantity) {
        return Stream.of(text(quantity, "unit"), text(quantity, "code"), formatUnit(quantity))
                .map(RangeTextParser::normalize)
                .filter(unit -> NOT_NUMERIC.matcher(unit).find() && text.endsWith(unit))
                .findFirst()
                .map(unit -> text.replace(unit, "").replaceAll(" +", " ").strip())
                .orElse(text);
    }

    private static boolean isAmbiguous(String... numbers) {
        List<String> separated = Stream.of(numbers)
                .filter(number -> number.contains(".") || number.contains(","))
                .toList();
        String all = String.join("", separated);
        return (all.contains(".") && all.contains(","))
                || (!separated.isEmpty() && separated.stream().allMatch(AMBIGUOUS_NUMBER.asMatchPredicate()));
    }

    private static ObjectNode quantityOf(String number) {
        return JsonNodeFactory.instance.objectNode().put("value", parseNumber(number));
    }

    private static double parseNumber(String number) {
        return Double.parseDouble(number.replace(',', '.'));
    }
}
