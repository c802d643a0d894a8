package health.countersign.member.submit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import health.countersign.domain.MalformedException;
import health.countersign.json.JsonLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Splits a JSON object or array into its fields or elements without re-serializing them. Each part keeps exactly the
 * bytes that the client sent.
 */
public final class RawJsonSplitter {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(JsonLimits.DEPTH + 8)
                    .maxStringLength(JsonLimits.BODY.bytes())
                    .build())
            .build();

    private RawJsonSplitter() {}

    /** Returns the raw value of each field of a JSON object. */
    public static Map<String, byte[]> fields(byte[] json) {
        Map<String, byte[]> fields = new LinkedHashMap<>();
        try (JsonParser parser = FACTORY.createParser(json)) {
            require(parser.nextToken() == JsonToken.START_OBJECT, "expected a JSON object");
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                parser.nextToken();
                fields.put(name, value(parser, json));
            }
            require(parser.nextToken() == null, "unexpected content after the JSON object");
        } catch (IOException e) {
            throw new MalformedException("", "the body is not valid JSON, or has a duplicate field");
        }
        return fields;
    }

    /** Returns the raw elements of a JSON array. */
    public static List<byte[]> elements(byte[] json) {
        List<byte[]> elements = new ArrayList<>();
        try (JsonParser parser = FACTORY.createParser(json)) {
            require(parser.nextToken() == JsonToken.START_ARRAY, "expected a JSON array");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(value(parser, json));
            }
        } catch (IOException e) {
            throw new MalformedException("", "the body is not valid JSON, or has a duplicate field");
        }
        return elements;
    }

    private static byte[] value(JsonParser parser, byte[] json) throws IOException {
        long begin = parser.currentTokenLocation().getByteOffset();
        if (parser.currentToken().isStructStart()) {
            parser.skipChildren();
        } else {
            parser.finishToken();
        }
        long end = parser.currentLocation().getByteOffset();
        require(begin >= 0 && end > begin, "the body is not UTF-8");
        return Arrays.copyOfRange(json, (int) begin, (int) end);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new MalformedException("", problem);
        }
    }
}
