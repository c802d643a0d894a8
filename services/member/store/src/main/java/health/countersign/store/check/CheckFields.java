package health.countersign.store.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.rules.resource.FhirJsonCodec;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the fields of one JSON object of a check. Each method throws a {@link MalformedException} for an invalid value.
 *
 * @param pointer the object's JSON pointer, for error messages
 */
public record CheckFields(JsonNode json, String pointer) {
    /** The maximum length of a name, a number or a reference. */
    public static final int MAX_TEXT = 200;

    private static final int MAX_DIGITS = 18;

    public CheckFields {
        if (!json.isObject() && !json.isMissingNode()) {
            throw new MalformedException(pointer, "the value must be a JSON object");
        }
    }

    /** Parses a JSON object, and keeps the precision of its decimals. */
    public static CheckFields parse(byte[] bytes) {
        return new CheckFields(FhirJsonCodec.readExact(bytes), "");
    }

    static CheckFields parse(String text) {
        return parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a nested object, which is empty if it is missing. */
    public CheckFields object(String name) {
        return new CheckFields(json.path(name), pointer + "/" + name);
    }

    /** Returns the objects of an array, which is empty if it is missing. */
    public List<CheckFields> objects(String name) {
        JsonNode array = array(name);
        return IntStream.range(0, array.size())
                .mapToObj(index -> new CheckFields(array.get(index), pointer + "/" + name + "/" + index))
                .toList();
    }

    JsonNode array(String name) {
        JsonNode array = json.path(name);
        if (!array.isArray() && !array.isMissingNode()) {
            throw malformed(name, "an array");
        }
        return array;
    }

    /** Returns a string of at most {@link #MAX_TEXT} characters, which is empty if it is missing. */
    public String text(String name) {
        return text(name, MAX_TEXT);
    }

    /** Returns a string, which is empty if it is missing. */
    public String text(String name, int maxLength) {
        JsonNode value = json.path(name);
        String text = value.asText("");
        if ((json.hasNonNull(name) && !value.isTextual()) || text.length() > maxLength || text.indexOf('\0') >= 0) {
            throw malformed(name, "a string of at most " + maxLength + " characters");
        }
        return text;
    }

    /**
     * Converts a string.
     *
     * @param expected describes the valid values in the error message
     */
    public <T> T value(String name, String expected, Function<String, T> reader) {
        try {
            return reader.apply(text(name));
        } catch (IllegalArgumentException | DateTimeException invalid) {
            throw malformed(name, expected);
        }
    }

    /** Returns a member id, or empty if the field is missing or empty. */
    public Optional<OrganizationId> member(String name) {
        return text(name).isEmpty() ? Optional.empty() : Optional.of(value(name, "a member id", OrganizationId::new));
    }

    /** Returns an amount with exactly two decimal places. */
    BigDecimal amount(String name) {
        BigDecimal amount = json.path(name).decimalValue().stripTrailingZeros();
        if (!json.path(name).isNumber()
                || amount.scale() > 2
                || (long) amount.precision() - amount.scale() > MAX_DIGITS) {
            throw malformed(name, "a number with at most two decimal places");
        }
        return amount.setScale(2, RoundingMode.UNNECESSARY);
    }

    /** Copies those of the named strings that are not empty, and returns the target. */
    ObjectNode copy(ObjectNode target, String... names) {
        Stream.of(names).filter(name -> !text(name).isEmpty()).forEach(name -> target.put(name, text(name)));
        return target;
    }

    /** Copies the X12 segments, and returns the target. */
    ObjectNode copySegments(ObjectNode target) {
        JsonNode segments = array("segments");
        if (!segments.valueStream().allMatch(JsonNode::isTextual)) {
            throw malformed("segments", "an array of strings");
        }
        segments.forEach(target.putArray("segments")::add);
        return target;
    }

    /** Returns the error for a field whose value is not as expected. */
    public MalformedException malformed(String name, String expected) {
        return new MalformedException(pointer + "/" + name, "'%s' must be %s".formatted(name, expected));
    }
}
