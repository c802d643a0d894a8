package health.countersign.fhir;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;

/**
 * Defines how JSON numbers are read from FHIR resources. A decimal is never read as a {@code double}, and its trailing
 * zeros state its precision: 4.0 is more precise than 4 (FHIR R4, 2.24.0.1). Callers supply their own size limits.
 */
public final class FhirDecimals {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** The text of a number, which {@link JsonNode#asText} also returns. */
    private static final class NumberText extends RawValue {
        NumberText(String text) {
            super(text);
        }

        @Override
        public String toString() {
            return rawValue().toString();
        }
    }

    private FhirDecimals() {}

    /** Returns a builder for a mapper that keeps trailing zeros. Use it for values that are shown or written again. */
    public static JsonMapper.Builder exactMapper(JsonFactory limits) {
        return JsonMapper.builder(limits)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
    }

    /**
     * Returns a builder for a mapper that removes trailing zeros. Review rules and signed hashes depend on this form,
     * and organizations upgrade one at a time, so it must never change.
     */
    public static JsonMapper.Builder normalizingMapper(JsonFactory limits) {
        return exactMapper(limits).enable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
    }

    /**
     * Reads the value at the parser's current token. Each number becomes a raw node with its original text, so that
     * even {@code 1e2} is written back unchanged, and two numbers are equal only if their text is.
     *
     * @param nullValue the node that represents a JSON null
     */
    public static JsonNode readVerbatim(JsonParser parser, JsonNode nullValue) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> readObject(parser, nullValue);
            case START_ARRAY -> readArray(parser, nullValue);
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            case VALUE_NULL -> nullValue;
            default -> NODES.rawValueNode(new NumberText(parser.getText()));
        };
    }

    private static JsonNode readObject(JsonParser parser, JsonNode nullValue) throws IOException {
        ObjectNode object = NODES.objectNode();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            object.set(name, readVerbatim(parser, nullValue));
        }
        return object;
    }

    private static JsonNode readArray(JsonParser parser, JsonNode nullValue) throws IOException {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(readVerbatim(parser, nullValue));
        }
        return array;
    }
}
