package health.countersign.app.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.IOException;
import java.util.Optional;

/**
 * A JSON syntax error, described for end users instead of in parser terminology.
 *
 * @param offset the byte offset of the error
 */
record JsonSyntaxError(int offset, String cause) {
    private static final int MAX_DEPTH = 64;
    private static final JsonFactory STRICT = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();

    /**
     * Translates a parser exception.
     *
     * @param offset the offset in the text at which the parser started
     */
    static JsonSyntaxError of(byte[] text, int offset, JsonProcessingException error) {
        int found = error.getLocation() == null ? 0 : (int) error.getLocation().getByteOffset();
        int at = Math.min(text.length, offset + Math.max(0, found));
        while (at > 0 && at < text.length && (text[at] & 0xc0) == 0x80) {
            at--; // Move back to the start of the UTF-8 character, because the parser can stop in the middle of one.
        }
        return new JsonSyntaxError(at, cause(text, at, error));
    }

    /** Returns the first error that a strict parser finds between two offsets of the text, if any. */
    static Optional<JsonSyntaxError> find(byte[] text, int from, int to) {
        try (JsonParser parser = STRICT.createParser(text, from, to - from)) {
            while (parser.nextToken() != null) {
                parser.finishToken();
            }
            return Optional.empty();
        } catch (JsonProcessingException error) {
            return Optional.of(of(text, from, error));
        } catch (IOException unexpected) {
            throw new java.io.UncheckedIOException(unexpected);
        }
    }

    private static String cause(byte[] text, int at, JsonProcessingException error) {
        String message = error.getOriginalMessage();
        if (error instanceof JsonEOFException) {
            return "unexpected end of file; the JSON is incomplete";
        } else if (error instanceof StreamConstraintsException) {
            return "the JSON is nested more than %d levels deep, or contains a string or number that is too long"
                    .formatted(MAX_DEPTH);
        } else if (message.startsWith("Duplicate")) {
            return "duplicate field in an object";
        } else if (message.startsWith("Illegal unquoted")) {
            return "unescaped line break or other control character in a string";
        } else if (message.startsWith("Unrecognized token") || message.startsWith("Non-standard token")) {
            return "invalid value: expected a quoted string, a number, true, false or null";
        } else if (message.contains("expecting comma")) {
            return "missing comma";
        }
        return at < text.length ? cause(text, at) : "not valid JSON";
    }

    private static String cause(byte[] text, int at) {
        return switch (text[at]) {
            case '}', ']' ->
                isPrecededBy(text, at, ',') ? "trailing comma before a closing bracket" : "unexpected closing bracket";
            case '/', '#' -> "comments are not allowed in JSON";
            case '`' -> "unexpected Markdown code fence; copy only the text between the fences";
            case '\'' -> "unexpected single quote; JSON requires double quotes";
            case (byte) 0xe2 -> "unexpected typographic quote; JSON requires straight double quotes";
            default -> "not valid JSON";
        };
    }

    private static boolean isPrecededBy(byte[] text, int at, char expected) {
        int before = at - 1;
        while (before >= 0 && text[before] <= ' ' && text[before] >= 0) {
            before--;
        }
        return before >= 0 && text[before] == expected;
    }
}
