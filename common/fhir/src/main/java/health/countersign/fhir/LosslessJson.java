package health.countersign.fhir;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * Reads and writes JSON trees whose numbers keep their original text. The text matters because FHIR treats 1.50 as more
 * precise than 1.5.
 */
final class LosslessJson {
    private static final int MAX_DEPTH = 64;
    private static final JsonMapper JSON = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .streamWriteConstraints(
                    StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build());

    private LosslessJson() {}

    /**
     * Parses a JSON document.
     *
     * @throws IOException if it is not a single JSON value, has a duplicate field, or is nested too deeply
     */
    static JsonNode read(byte[] json) throws IOException {
        try (JsonParser parser = JSON.createParser(json)) {
            if (parser.nextToken() == null) {
                throw new IOException("the JSON document is empty");
            }
            JsonNode tree = FhirDecimals.readVerbatim(parser, NullNode.getInstance());
            if (parser.nextToken() != null) {
                throw new IOException("the JSON document has more than one top-level value");
            }
            return tree;
        }
    }

    /**
     * Serializes a tree.
     *
     * @throws IOException if it is nested too deeply
     */
    static byte[] write(JsonNode tree) throws IOException {
        return JSON.writeValueAsBytes(tree);
    }

    /** Returns the node's numeric value, or empty if it is not a number or its exponent is out of range. */
    static Optional<BigDecimal> number(JsonNode node) {
        try {
            return node instanceof POJONode raw && raw.getPojo() instanceof RawValue number
                    ? Optional.of(new BigDecimal(number.rawValue().toString()))
                    : Optional.empty();
        } catch (NumberFormatException outOfRange) {
            return Optional.empty();
        }
    }

    /** Returns whether two trees are equal, comparing numbers by value. */
    static boolean isEquivalent(JsonNode one, JsonNode other) {
        return one.equals(
                (a, b) -> number(a).flatMap(x -> number(b).map(x::compareTo)).orElseGet(() -> a.equals(b) ? 0 : 1),
                other);
    }
}
