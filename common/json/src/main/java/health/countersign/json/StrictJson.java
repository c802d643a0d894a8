package health.countersign.json;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import health.countersign.json.MalformedJsonException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses JSON strictly according to RFC 8259 and I-JSON (RFC 7493). The result is a tree of {@code Map<String,Object>},
 * {@code List<Object>}, {@code String}, {@code Long}, {@code Boolean} and {@code null}.
 */
public final class StrictJson {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(JsonLimits.DEPTH + 1)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();
    private static final int MAX_INT64_LENGTH = 20;

    private final JsonParser parser;
    private final int maxDepth;

    private StrictJson(JsonParser parser, int maxDepth) {
        this.parser = parser;
        this.maxDepth = maxDepth;
    }

    /**
     * Parses one document into a tree.
     *
     * @throws MalformedJsonException if the input has invalid UTF-8, duplicate keys, numbers that are not 64-bit
     *     integers, lone surrogates or trailing bytes, or if it exceeds the size or depth limit
     */
    public static Object read(byte[] json, JsonLimits limits) {
        if (json.length > limits.bytes()) {
            throw new MalformedJsonException(Reason.TOO_LONG, limits.bytes());
        }
        CharBuffer text = decode(json);
        try (JsonParser parser = FACTORY.createParser(text.array(), text.arrayOffset(), text.remaining())) {
            return new StrictJson(parser, limits.depth()).document();
        } catch (StreamConstraintsException numberTooLong) {
            throw new MalformedJsonException(Reason.NOT_AN_INT64, offsetOf(numberTooLong));
        } catch (IOException notJson) {
            // Do not pass on Jackson's error message: it quotes the input, which our error messages must never do.
            throw new MalformedJsonException(Reason.SYNTAX, offsetOf(notJson));
        }
    }

    private static CharBuffer decode(byte[] json) {
        CharBuffer text = CharBuffer.allocate(json.length);
        ByteBuffer bytes = ByteBuffer.wrap(json);
        CoderResult result = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT)
                .decode(bytes, text, true);
        if (result.isError()) {
            throw new MalformedJsonException(Reason.NOT_UTF8, bytes.position());
        }
        return text.flip();
    }

    private static long offsetOf(IOException failure) {
        return failure instanceof JacksonException jackson && jackson.getLocation() != null
                ? jackson.getLocation().getCharOffset()
                : 0;
    }

    private Object document() throws IOException {
        JsonToken first = parser.nextToken();
        if (first == null) {
            throw malformed(Reason.SYNTAX);
        }
        Object tree = value(first, 0);
        requireEnd();
        return tree;
    }

    private void requireEnd() {
        try {
            if (parser.nextToken() == null) {
                return;
            }
        } catch (IOException notJson) {
            throw new MalformedJsonException(Reason.TRAILING, offsetOf(notJson));
        }
        throw malformed(Reason.TRAILING);
    }

    private Object value(JsonToken token, int depth) throws IOException {
        return switch (token) {
            case START_OBJECT -> object(depth + 1);
            case START_ARRAY -> array(depth + 1);
            case VALUE_STRING -> text(parser.getText());
            case VALUE_NUMBER_INT -> integer();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            case VALUE_NUMBER_FLOAT -> throw malformed(Reason.NOT_AN_INT64);
            default -> throw malformed(Reason.SYNTAX);
        };
    }

    private Map<String, Object> object(int depth) throws IOException {
        checkDepth(depth);
        Map<String, Object> members = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String key = text(parser.currentName());
            if (members.containsKey(key)) {
                throw malformed(Reason.DUPLICATE_KEY);
            }
            members.put(key, value(parser.nextToken(), depth));
        }
        return Collections.unmodifiableMap(members);
    }

    private List<Object> array(int depth) throws IOException {
        checkDepth(depth);
        List<Object> elements = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            elements.add(value(token, depth));
        }
        return Collections.unmodifiableList(elements);
    }

    private void checkDepth(int depth) {
        if (depth > maxDepth) {
            throw malformed(Reason.TOO_DEEP);
        }
    }

    private Long integer() throws IOException {
        if (parser.getTextLength() > MAX_INT64_LENGTH || parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            throw malformed(Reason.NOT_AN_INT64);
        }
        return parser.getLongValue();
    }

    private String text(String read) {
        for (int i = 0; i < read.length(); i++) {
            char c = read.charAt(i);
            if (Character.isSurrogate(c)) {
                boolean paired = Character.isHighSurrogate(c)
                        && i + 1 < read.length()
                        && Character.isLowSurrogate(read.charAt(i + 1));
                if (!paired) {
                    throw malformed(Reason.LONE_SURROGATE);
                }
                i++;
            }
        }
        return read;
    }

    private MalformedJsonException malformed(Reason reason) {
        return new MalformedJsonException(reason, parser.currentTokenLocation().getCharOffset());
    }
}
