package health.countersign.rules.resource;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import health.countersign.domain.Bytes;
import health.countersign.domain.MalformedException;
import health.countersign.fhir.FhirDecimals;
import java.io.IOException;
import java.util.Optional;

/**
 * Parses FHIR JSON. Duplicate fields and deep nesting are rejected. {@link #read} is for decisions, and {@link
 * #readExact} is for values that are shown or written again.
 */
public final class FhirJsonCodec {
    private static final int MAX_DEPTH = 64;
    private static final JsonMapper NORMALIZING = FhirDecimals.normalizingMapper(limits())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private static final JsonMapper EXACT = FhirDecimals.exactMapper(limits())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private static final JsonMapper WRITER = new JsonMapper();

    private FhirJsonCodec() {}

    private static JsonFactory limits() {
        return JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
    }

    /**
     * Parses a single JSON object as the review rules see it: decimals lose their trailing zeros.
     *
     * @throws MalformedException if the bytes are not a single JSON object; the message does not quote the input
     */
    public static JsonNode read(byte[] body) {
        return parse(NORMALIZING, body);
    }

    public static JsonNode read(Bytes body) {
        return read(body.array());
    }

    /** Parses like {@link #read}, but keeps the trailing zeros of decimals. Never use the result in a review. */
    public static JsonNode readExact(byte[] body) {
        return parse(EXACT, body);
    }

    private static JsonNode parse(JsonMapper mapper, byte[] body) {
        JsonNode tree;
        try {
            tree = mapper.readTree(body);
        } catch (StreamConstraintsException e) {
            throw new MalformedException(
                    "",
                    "JSON exceeds the limit of %d nesting levels or %d digits per number"
                            .formatted(MAX_DEPTH, StreamReadConstraints.DEFAULT_MAX_NUM_LEN));
        } catch (JsonProcessingException e) {
            String cause = e.getOriginalMessage().startsWith("Duplicate") ? "duplicate field" : "JSON syntax error";
            throw new MalformedException("", cause + " (line " + line(e) + ")");
        } catch (IOException e) {
            throw new MalformedException("", "JSON syntax error");
        }
        if (!tree.isObject()) {
            throw new MalformedException("", "expected a JSON object");
        }
        return tree;
    }

    /**
     * Parses a single JSON object, or returns empty if the bytes are malformed. Even a correctly signed change can
     * contain malformed JSON.
     */
    public static Optional<JsonNode> tryRead(byte[] body) {
        try {
            return Optional.of(read(body));
        } catch (MalformedException malformed) {
            return Optional.empty();
        }
    }

    private static int line(JsonProcessingException e) {
        return e.getLocation() == null ? 0 : e.getLocation().getLineNr();
    }

    public static byte[] bytes(JsonNode tree) {
        try {
            return WRITER.writeValueAsBytes(tree);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("failed to serialize a JSON tree", e);
        }
    }
}
