package health.countersign.fhir;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** FHIR's primitive types and their JSON representations. */
enum Primitive {
    BOOLEAN("boolean", JsonNode::isBoolean, "true or false, without quotes"),
    DECIMAL("decimal", JsonNode::isNumber, "a number, without quotes"),
    INTEGER("integer", value -> isWhole(value, Integer.MIN_VALUE), "a 32-bit integer, without quotes"),
    UNSIGNED_INT("unsignedInt", value -> isWhole(value, 0), "an integer from 0 to 2147483647, without quotes"),
    POSITIVE_INT("positiveInt", value -> isWhole(value, 1), "an integer from 1 to 2147483647, without quotes"),
    STRING("string", text(PrimitiveFormatValidator::isText), "a string of 1 to 1048576 characters"),
    MARKDOWN("markdown", text(PrimitiveFormatValidator::isText), "a string of 1 to 1048576 characters"),
    XHTML("xhtml", text(PrimitiveFormatValidator::isDiv), "XHTML in a single div element"),
    CODE("code", text(PrimitiveFormatValidator::isCode), "a code without leading, trailing or consecutive whitespace"),
    ID("id", text(PrimitiveFormatValidator.ID), "an id of 1 to 64 letters, digits, hyphens and dots"),
    URI("uri", text(PrimitiveFormatValidator::isUri), "a URI without spaces"),
    URL("url", text(PrimitiveFormatValidator::isUri), "a URL without spaces"),
    CANONICAL("canonical", text(PrimitiveFormatValidator::isUri), "a canonical URL without spaces"),
    OID("oid", text(PrimitiveFormatValidator::isOid), "an OID in the format urn:oid:1.2.3"),
    UUID("uuid", text(PrimitiveFormatValidator.UUID), "a lowercase UUID with the prefix urn:uuid:"),
    DATE("date", text(PrimitiveFormatValidator::isDate), "a valid date in the format YYYY, YYYY-MM or YYYY-MM-DD"),
    DATE_TIME(
            "dateTime",
            text(PrimitiveFormatValidator::isDateTime),
            "a date, or a timestamp with seconds and time zone, such as 2024-05-31T08:30:00Z"),
    INSTANT(
            "instant",
            text(PrimitiveFormatValidator::isInstant),
            "a timestamp with seconds and time zone, such as 2024-05-31T08:30:00Z"),
    TIME("time", text(PrimitiveFormatValidator.TIME), "a time of day in the format hh:mm:ss"),
    BASE64_BINARY("base64Binary", text(PrimitiveFormatValidator::isBase64), "base64 with padding");

    private static final Map<String, Primitive> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(type -> type.fhirName, Function.identity()));

    private final String fhirName;

    @SuppressWarnings("ImmutableEnumChecker") // the format predicates are stateless, so this enum is immutable
    private final Predicate<JsonNode> format;

    private final String expectedFormat;

    Primitive(String fhirName, Predicate<JsonNode> format, String expectedFormat) {
        this.fhirName = fhirName;
        this.format = format;
        this.expectedFormat = expectedFormat;
    }

    /** Returns the primitive type with this FHIR name, or null if there is none. */
    static Primitive named(String fhirName) {
        return BY_NAME.get(fhirName);
    }

    String fhirName() {
        return fhirName;
    }

    /** Returns whether the value is valid for this type. Runs in time linear in the value's length. */
    boolean allows(JsonNode value) {
        return format.test(value);
    }

    /** Returns a description of this type's format. Error messages insert it after the words "must be". */
    String expectedFormat() {
        return expectedFormat;
    }

    private static boolean isWhole(JsonNode value, int min) {
        return value.isIntegralNumber() && value.canConvertToInt() && value.intValue() >= min;
    }

    private static Predicate<JsonNode> text(Predicate<String> format) {
        return value -> value.isTextual() && format.test(value.textValue());
    }
}
