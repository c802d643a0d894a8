package health.countersign.gateway.hl7v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import health.countersign.gateway.hl7v2.map.ConfidentialityMapper;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.write.OriginalMessage;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Selects the bytes of an HL7 v2 message that may be stored on the card of each of its patients. */
final class OriginalMessageSplitter {
    private static final int MAX_TITLE_LENGTH = 200;

    /** Every excerpt repeats the MSH segment, so its size must be limited. */
    private static final int MAX_HEADER_BYTES = 4_096;

    /** The characters that may precede MSH, such as a byte order mark, followed by the MSH segment. */
    private static final Pattern HEADER = Pattern.compile("(?s).*?MSH(.)[^\\r\\n]*+\\s*+");

    private OriginalMessageSplitter() {}

    /**
     * Returns one original for each PID segment. If there are several, each original is an excerpt: the MSH segment,
     * and the segments from one PID to the next. Returns an empty list if the patients' data cannot be separated.
     */
    static List<OriginalMessage> split(Buffer content, Hl7Message message, String mediaType) {
        List<List<Segment>> groups = groupByPatient(message);
        boolean several = groups.size() > 1;
        List<Buffer> parts = several ? excerpts(content) : List.of(content);
        boolean relatesPatients =
                message.first("MRG").isPresent() || message.event().equals("A37");
        if (relatesPatients || parts.size() != groups.size()) {
            return List.of();
        }
        String name = (message.code() + " " + message.event()).strip() + " " + message.controlId();
        String title =
                name.substring(0, Math.min(name.length(), MAX_TITLE_LENGTH)).replaceAll("\\p{Cntrl}", " ");
        String contentType = mediaType + "; charset=" + message.charset().name();
        return IntStream.range(0, parts.size())
                .mapToObj(index -> new OriginalMessage(
                        title,
                        contentType,
                        parts.get(index),
                        ConfidentialityMapper.requestedLabel(several ? groups.get(index) : message.segments()),
                        several))
                .toList();
    }

    private static List<List<Segment>> groupByPatient(Hl7Message message) {
        List<List<Segment>> groups = new ArrayList<>();
        for (Segment segment : message.segments()) {
            if (segment.is("PID")) {
                groups.add(new ArrayList<>());
            }
            if (!groups.isEmpty()) {
                groups.get(groups.size() - 1).add(segment);
            }
        }
        return groups;
    }

    /** Splits the message without decoding it. ISO 8859-1 maps each byte to one character and back. */
    private static List<Buffer> excerpts(Buffer content) {
        String text = content.toString(ISO_8859_1);
        Matcher header = HEADER.matcher(text);
        if (!header.lookingAt() || header.end() > MAX_HEADER_BYTES) {
            return List.of();
        }

        return Pattern.compile("(?<=[\\r\\n])(?=[ \\t]*+PID" + Pattern.quote(header.group(1)) + ")")
                .splitAsStream(text)
                .skip(1)
                .map(part -> Buffer.buffer((header.group() + part).getBytes(ISO_8859_1)))
                .toList();
    }
}
