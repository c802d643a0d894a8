package health.countersign.gateway.hl7v2.wire;

import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The acknowledgment (ACK) of one HL7 v2 message.
 *
 * @param error the reason why the message is not accepted
 * @param warnings the parts of the message that were omitted
 */
public record Acknowledgment(Hl7Message message, Optional<Hl7Error> error, List<Hl7Error> warnings) {
    /**
     * The maximum size of an acknowledgment, in bytes. Many senders read from the socket only once, at most 4,096
     * bytes, and treat those bytes as the whole acknowledgment. The acknowledgment and its 3 bytes of MLLP framing must
     * therefore fit into 4,096 bytes.
     */
    private static final int MAX_BYTES = 4_000;

    private static final int MAX_WARNINGS = 10;
    private static final int MAX_NAME_LENGTH = 40;
    private static final int MAX_CONTROL_ID_LENGTH = 200;
    private static final Set<String> ENHANCED = Set.of("AL", "ER", "SU");

    public Acknowledgment {
        warnings = List.copyOf(warnings);
    }

    /**
     * Wraps several acknowledgments in one batch.
     *
     * @param warning a warning about the received batch, for the batch comment (BTS-2)
     */
    public static Buffer batch(List<Buffer> acks, Instant time, Optional<Hl7Error> warning) {
        Buffer batch = Buffer.buffer(
                new SegmentBuilder("BHS").set(7, SegmentBuilder.time(time)).toString());
        acks.forEach(batch::appendBuffer);
        SegmentBuilder trailer = new SegmentBuilder("BTS").set(1, String.valueOf(acks.size()));
        warning.ifPresent(finding -> trailer.set(2, finding.describe()));
        return batch.appendString(trailer.toString());
    }

    /**
     * Encodes the acknowledgment, without an MLLP frame. Warnings are omitted if including them would make the
     * acknowledgment exceed its size limit. MSA-3 then says how many were omitted.
     *
     * @param batchSize the number of acknowledgments that are sent together; the size limit is divided among them
     */
    public Buffer bytes(String controlId, Instant time, int batchSize) {
        int included = Math.min(warnings.size(), MAX_WARNINGS);
        Buffer ack = encode(header(controlId, time), code(), included);
        while (included > 0 && ack.length() > MAX_BYTES / batchSize) {
            included--;
            ack = encode(header(controlId, time), code(), included);
        }
        return ack;
    }

    /**
     * Encodes an application acknowledgment of the enhanced mode (HL7 v2.5.1, section 2.9.3), without an MLLP frame. It
     * is a message of its own, which asks for an accept acknowledgment.
     */
    public Buffer applicationBytes(String controlId, Instant time) {
        return encode(header(controlId, time).set(15, "AL").set(16, "NE"), error.isPresent() ? "AE" : "AA", 0);
    }

    private Buffer encode(SegmentBuilder header, String code, int includedWarnings) {
        StringBuilder text = new StringBuilder(header.toString()).append(outcome(code, includedWarnings));
        error.ifPresent(finding -> text.append(errSegment(finding, "E")));
        warnings.subList(0, includedWarnings).forEach(finding -> text.append(errSegment(finding, "W")));
        return Buffer.buffer(text.toString().getBytes(message.charset()));
    }

    private SegmentBuilder header(String controlId, Instant time) {
        String processingId = message.header().peekCode(11);
        SegmentBuilder header = new SegmentBuilder("MSH")
                .set(3, echo(5))
                .set(4, echo(6))
                .set(5, echo(3))
                .set(6, echo(4))
                .set(7, SegmentBuilder.time(time))
                .set(9, "ACK", message.event().matches("\\w{3}") ? message.event() : "", isBeforeV25() ? "" : "ACK")
                .set(10, controlId)
                .set(11, processingId.matches("[DNPTV]") ? processingId : "P")
                .set(12, version());
        boolean named =
                message.unreadable().isEmpty() && !message.header().text(18).isEmpty();
        return named ? header.set(18, echo(18)) : header;
    }

    private SegmentBuilder outcome(String code, int includedWarnings) {
        SegmentBuilder outcome =
                new SegmentBuilder("MSA").set(1, code).set(2, truncate(message.controlId(), MAX_CONTROL_ID_LENGTH));
        if (includedWarnings < warnings.size()) {
            outcome.set(3, (warnings.size() - includedWarnings) + " of " + warnings.size() + " warnings omitted");
        }
        error.ifPresent(finding -> outcome.set(3, truncate(finding.text(), 80)));
        return outcome;
    }

    /**
     * Returns the acknowledgment code (MSA-1). In enhanced mode, CE asks the sender to try again, and CR means that the
     * same message will never be accepted.
     */
    private String code() {
        if (ENHANCED.contains(message.header().text(15))) {
            return error.map(finding -> finding.code() == Hl7Error.Code.TRANSIENT ? "CE" : "CR")
                    .orElse("CA");
        }
        return error.map(finding -> finding.isRejection() ? "AR" : "AE").orElse("AA");
    }

    private String errSegment(Hl7Error finding, String severity) {
        SegmentBuilder segment = new SegmentBuilder("ERR")
                .setRaw(2, finding.location())
                .set(3, String.valueOf(finding.code().number), finding.code().title, "HL70357")
                .set(4, severity)
                .set(8, finding.text());
        if (isBeforeV25()) {
            List<String> location =
                    Delimiters.split(finding.location() + "^^", '^').subList(0, 3);
            segment.setRaw(
                    1,
                    String.join("^", location) + "^" + finding.code().number + "&" + finding.code().title + "&HL70357");
        }
        return segment.toString();
    }

    private String version() {
        String version = message.header().text(12);
        return version.matches("2\\.\\d(\\.\\d)?") ? version : "2.5.1";
    }

    /**
     * Returns whether the message's HL7 version is older than 2.5. In those older versions, the ERR segment has only
     * one field.
     */
    private boolean isBeforeV25() {
        return version().compareTo("2.5") < 0;
    }

    private String[] echo(int field) {
        return message.header().first(field).parts().stream()
                .limit(3)
                .map(part -> truncate(part.text(), MAX_NAME_LENGTH))
                .toArray(String[]::new);
    }

    private static String truncate(String text, int maxLength) {
        return text.length() > maxLength ? text.substring(0, maxLength) : text;
    }
}
