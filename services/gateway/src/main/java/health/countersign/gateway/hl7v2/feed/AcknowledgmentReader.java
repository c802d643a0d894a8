package health.countersign.gateway.hl7v2.feed;

import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.hl7v2.wire.Segment;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Interprets the acknowledgment with which a receiving system responds to an outbound message. */
final class AcknowledgmentReader {
    /**
     * The codes of HL7 table 0357 that blame the message itself. The other error codes are 206 (record locked) and 207
     * (internal error).
     */
    private static final Pattern PERMANENT_ERROR = Pattern.compile("1\\d\\d|20[0-5]");

    private AcknowledgmentReader() {}

    /**
     * Returns whether the message is delivered, must be sent again, or is refused. A refused message does not block
     * later messages, because the receiver would otherwise miss all further results of the patient.
     *
     * <p>HL7 v2 uses both AR and CE for transient and for permanent failures (v2.5.1, sections 2.9.2 and 2.9.3), so the
     * error code decides.
     */
    static DeliveryResult result(Hl7Message ack, Segment msa) {
        String description = ("The receiving system responded with " + msa.text(1) + ": "
                        + msa.first(3).text() + " "
                        + ack.first("ERR").map(Segment::content).orElse(""))
                .strip();
        DeliveryResult refused = DeliveryResult.refused(description).nonBlocking();
        return switch (msa.text(1)) {
            case "AA", "CA" -> DeliveryResult.delivered(List.of());
            case "AE", "CR" -> refused;
            default -> hasPermanentError(ack, msa) ? refused : DeliveryResult.waiting(description);
        };
    }

    /** Reads the error codes from ERR-3, and from ERR-1 and MSA-6, which hold them before HL7 v2.5. */
    private static boolean hasPermanentError(Hl7Message ack, Segment msa) {
        Stream<String> codes = ack.segments().stream()
                .filter(segment -> segment.is("ERR") && !segment.text(4).matches("[WI]"))
                .flatMap(err -> Stream.of(err.text(3), err.first(1).part(4).text(1)));
        return Stream.concat(codes, Stream.of(msa.text(6))).anyMatch(PERMANENT_ERROR.asMatchPredicate());
    }
}
