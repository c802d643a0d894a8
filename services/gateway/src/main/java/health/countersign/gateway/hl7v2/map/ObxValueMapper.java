package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.TimestampMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Maps the value of an OBX segment. A value that does not match its declared type is retained as a string. */
final class ObxValueMapper {
    private static final Pattern COMPARED = Pattern.compile("(<=|>=|<|>|=)?\\s*+(.*)", Pattern.DOTALL);
    private static final Pattern RANGE = Pattern.compile("([+-]?[\\d.]++)\\s*+(?:-|\u2013|to)\\s*+([+-]?[\\d.]++)");
    private static final Pattern EXPONENT = Pattern.compile("-?\\d{1,2}([/ ].*)?");
    private static final String STRING = "valueString";
    private static final String QUANTITY = "valueQuantity";

    private final DataTypeMapper types;
    private final Segment obx;
    private final ObjectNode unit;

    private ObxValueMapper(DataTypeMapper types, Segment obx) {
        this.types = types;
        this.obx = obx;
        this.unit = unit(types, obx.values(5).isEmpty() ? obx.peek(6) : obx.first(6));
    }

    static boolean isText(Segment obx) {
        return obx.peekCode(2).matches("TX|FT");
    }

    /**
     * Returns the FHIR elements of an Observation that hold its value (or its components), its reference range and its
     * notes.
     */
    static ObjectNode of(DataTypeMapper types, SegmentGroup result, ObjectNode code) {
        return new ObxValueMapper(types, result.head()).all(result, code);
    }

    private ObjectNode all(SegmentGroup result, ObjectNode code) {
        List<ObjectNode> values = isText(obx)
                ? List.of(FhirJsonBuilder.object(
                        STRING,
                        result.all("OBX").stream()
                                .map(line -> line.lines(5))
                                .collect(Collectors.joining("\n"))
                                .stripTrailing()))
                : obx.values(5).stream()
                        .map(this::value)
                        .filter(value -> !value.isEmpty())
                        .toList();
        ObjectNode all = values.size() == 1
                ? values.get(0)
                : FhirJsonBuilder.object(
                        "component",
                        values.stream()
                                .map(value ->
                                        FhirJsonBuilder.object("code", code).<ObjectNode>setAll(value))
                                .toList());
        boolean unitLost = unit.has("unit") && !all.isEmpty() && all.findValue("unit") == null;
        return all.setAll(FhirJsonBuilder.object(
                "referenceRange", List.of(range(obx.lines(7).strip())),
                "note",
                        List.of(
                                FhirJsonBuilder.object("text", result.notes()),
                                FhirJsonBuilder.object(
                                        "text",
                                        unitLost ? "Unit: " + unit.get("unit").asText() : ""))));
    }

    private ObjectNode value(Value value) {
        return switch (obx.text(2).toUpperCase(Locale.ROOT)) {
            case "NM" ->
                value.parts().size() > 1
                        ? structured(value)
                        : comparedQuantity(value.text()).orElseGet(() -> asText(value));
            case "SN" -> structured(value);
            case "NR" ->
                numericRange(value.text(1), value.text(2))
                        .map(range -> FhirJsonBuilder.object("valueRange", range))
                        .orElseGet(() -> asText(value));
            case "CE", "CWE", "CNE", "CF", "IS", "ID" ->
                FhirJsonBuilder.object("valueCodeableConcept", types.concept(value, ""));
            case "DT", "DTM", "TS" -> FhirJsonBuilder.object("valueDateTime", types.dateTime(value));
            case "TM" ->
                TimestampMapper.ofDay(value.text())
                        .map(time -> FhirJsonBuilder.object("valueTime", time))
                        .orElseGet(() -> asText(value));
            case "DR" ->
                FhirJsonBuilder.object(
                        "valuePeriod",
                        FhirJsonBuilder.object(
                                "start", types.dateTime(value.part(1)), "end", types.dateTime(value.part(2))));
            default -> FhirJsonBuilder.object(STRING, value.text());
        };
    }

    private ObjectNode asText(Value value) {
        types.warn(
                Hl7Error.Code.DATA_TYPE,
                value.location(),
                "The value does not match the type in OBX-2 and was stored as a string.");
        return FhirJsonBuilder.object(STRING, value.text());
    }

    /**
     * Parses a number with an optional comparator such as {@code <} or {@code >}. Analyzers use these for values
     * outside their measuring range.
     */
    private Optional<ObjectNode> comparedQuantity(String text) {
        Matcher parts = COMPARED.matcher(text.replace("\u2264", "<=").replace("\u2265", ">="));
        if (!parts.matches()) {
            return Optional.empty();
        }
        String comparator = parts.group(1) == null || parts.group(1).equals("=") ? "" : parts.group(1);
        return quantity(parts.group(2), comparator).map(quantity -> FhirJsonBuilder.object(QUANTITY, quantity));
    }

    /** Parses an SN value: a comparator, a number, a separator and a second number. */
    private ObjectNode structured(Value value) {
        String comparator = value.text(1);
        String separator = value.text(3);
        boolean plain = comparator.isEmpty() || comparator.equals("=");
        Optional<ObjectNode> parsed = Optional.empty();
        if (separator.isEmpty() && value.text(4).isEmpty()) {
            parsed = comparedQuantity(comparator + " " + value.text(2))
                    .or(() -> comparedQuantity(comparator)
                            .filter(only -> value.text(2).isEmpty()));
        } else if (separator.equals("-") && plain) {
            parsed = between(value.text(2), value.text(4)).map(range -> FhirJsonBuilder.object("valueRange", range));
        } else if (separator.matches("[:/]") && comparator.matches("[<>]?=?")) {
            parsed = quantity(value.text(2), plain ? "" : comparator)
                    .flatMap(numerator -> DataTypeMapper.number(value.text(4))
                            .map(denominator -> FhirJsonBuilder.object(
                                    "valueRatio",
                                    FhirJsonBuilder.object(
                                            "numerator",
                                            numerator,
                                            "denominator",
                                            FhirJsonBuilder.object("value", denominator)))));
        }
        return parsed.orElseGet(() -> FhirJsonBuilder.object(
                STRING, FhirJsonBuilder.joined(" ", comparator, value.text(2) + separator + value.text(4))));
    }

    private Optional<ObjectNode> quantity(String text, String comparator) {
        return DataTypeMapper.number(text)
                .map(number -> FhirJsonBuilder.object("value", number, "comparator", comparator)
                        .setAll(unit));
    }

    /** Parses an NR value, in which a missing limit means that the range is open at that end. */
    private Optional<ObjectNode> numericRange(String low, String high) {
        return low.isEmpty() || high.isEmpty()
                ? quantity(low + high, "").map(limit -> FhirJsonBuilder.object(low.isEmpty() ? "high" : "low", limit))
                : between(low, high);
    }

    private Optional<ObjectNode> between(String from, String to) {
        return quantity(from, "")
                .flatMap(low -> quantity(to, "")
                        .filter(high -> low.get("value")
                                        .decimalValue()
                                        .compareTo(high.get("value").decimalValue())
                                <= 0)
                        .map(high -> FhirJsonBuilder.object("low", low, "high", high)));
    }

    /**
     * Maps a lab result's reference range to FHIR. The original text is always retained. An inclusive limit such as
     * {@code >=60} is also converted to a number. An exclusive limit such as {@code >59} is not, because FHIR can
     * express only inclusive limits.
     */
    private ObjectNode range(String text) {
        Matcher both = RANGE.matcher(text);
        Optional<ObjectNode> limits = Optional.empty();
        if (both.matches()) {
            limits = between(both.group(1), both.group(2));
        } else if (text.startsWith(">=") || text.startsWith("<=")) {
            limits = quantity(text.substring(2).strip(), "")
                    .map(limit -> FhirJsonBuilder.object(text.startsWith(">") ? "low" : "high", limit));
        }
        return limits.orElseGet(FhirJsonBuilder::object).setAll(FhirJsonBuilder.object("text", text));
    }

    /**
     * Maps an HL7 v2 unit of measure to FHIR. A unit such as {@code x10^3/uL} is kept in one piece, although an
     * unescaped {@code ^} normally separates components. If the unit names no coding system, the result has only text
     * and no code.
     */
    private static ObjectNode unit(DataTypeMapper types, Value value) {
        List<String> parts = new ArrayList<>();
        for (Value part : IgnoreList.apply("UNIT", value).parts()) {
            if (parts.size() == 3) {
                break;
            }
            int last = parts.size() - 1;
            if (last >= 0
                    && EXPONENT.matcher(part.text()).matches()
                    && parts.get(last).matches(".*(10|[a-zA-Z])")) {
                parts.set(last, parts.get(last) + "^" + part.text());
            } else {
                parts.add(part.text());
            }
        }
        parts.addAll(List.of("", ""));
        Optional<String> system =
                types.system(parts.get(2)).filter(known -> !parts.get(0).isEmpty());
        return FhirJsonBuilder.object(
                "unit",
                parts.get(1).isEmpty() ? parts.get(0) : parts.get(1),
                "system",
                system,
                "code",
                system.map(known -> DataTypeMapper.token(parts.get(0))));
    }
}
