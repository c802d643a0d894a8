package health.countersign.gateway.hl7v2.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The HL7 v2 messages of one MLLP frame or file, each with its original bytes unless they were UTF-16.
 *
 * @param wrapped whether the acknowledgments are sent as an HL7 batch. This is true if the messages arrived as a batch,
 *     or if there are several.
 * @param incomplete the warning for a batch whose trailers are missing or do not match its content
 */
public record Hl7Batch(List<Buffer> messages, boolean wrapped, Optional<Hl7Error> incomplete) {
    private static final String BYTE_ORDER_MARK = "\u00EF\u00BB\u00BF";
    private static final String HEADERS = "(?:MSH|[FB]HS)";

    public Hl7Batch {
        messages = List.copyOf(messages);
    }

    /** Splits a frame or file into messages. A wrong trailer rejects no message, because some senders miscount. */
    public static Hl7Batch of(Buffer received) {
        Buffer sent = fromUtf16(received);
        String text = trim(sent.toString(ISO_8859_1));
        if (text.length() < 5 || !text.substring(0, 3).matches(HEADERS)) {
            return new Hl7Batch(List.of(sent), false, Optional.empty());
        }
        String field = Pattern.quote(text.substring(3, 4));
        Pattern start = Pattern.compile("(?<=[\\r\\n])(?=[ \\t\\x0B\\x1C]{0,16}(?:" + BYTE_ORDER_MARK + ")?(?:"
                + HEADERS + field + "|[BF]TS(?:" + field + "|[ \\t]*+(?:[\\r\\n]|$))))");
        List<String> pieces = List.of(start.split(text, -1));
        List<Buffer> messages = pieces.stream()
                .filter(piece -> !isEnvelope(piece))
                .map(piece -> Buffer.buffer(piece.getBytes(ISO_8859_1)))
                .toList();
        return new Hl7Batch(
                pieces.size() == 1 && messages.size() == 1 ? List.of(sent) : messages,
                !text.startsWith("MSH") || messages.size() > 1,
                BatchTrailerValidator.check(pieces, text.charAt(3)));
    }

    /** Converts a file that Windows saved as UTF-16 to UTF-8. Other content is returned unchanged. */
    private static Buffer fromUtf16(Buffer sent) {
        String start = sent.getBuffer(0, Math.min(sent.length(), 2)).toString(ISO_8859_1);
        if (sent.length() % 2 != 0) {
            return sent;
        }
        if (start.matches("\\xFF\\xFE|\\xFE\\xFF")) {
            return Buffer.buffer(sent.toString(UTF_16));
        }
        return start.matches("[MFB]\\x00") ? Buffer.buffer(sent.toString(UTF_16LE)) : sent;
    }

    /**
     * Returns whether the text is part of an HL7 batch envelope, such as a BHS, BTS, FHS or FTS segment. Any single
     * segment other than MSH qualifies. A text with several segments does not; if it also lacks a leading MSH, the
     * caller treats it as an invalid message.
     */
    private static boolean isEnvelope(String piece) {
        String text = trim(piece);
        return !text.startsWith("MSH") && text.lines().count() <= 1;
    }

    /**
     * Strips the byte order mark, whitespace and control characters that editors and transports add around a message.
     * The string holds one character per byte (ISO 8859-1).
     */
    static String trim(String latin) {
        String text = latin.startsWith(BYTE_ORDER_MARK) ? latin.substring(BYTE_ORDER_MARK.length()) : latin;
        int start = 0;
        int end = text.length();
        while (start < end && text.charAt(start) <= ' ') {
            start++;
        }
        while (end > start && text.charAt(end - 1) <= ' ') {
            end--;
        }
        return text.substring(start, end);
    }
}
