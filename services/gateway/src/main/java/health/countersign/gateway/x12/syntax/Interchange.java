package health.countersign.gateway.x12.syntax;

import java.util.List;

/** An X12 interchange: the contents from ISA to IEA. */
public record Interchange(Delimiters delimiters, Segment header, List<Group> groups) {
    /** A functional group: the contents from GS to GE. */
    public record Group(Segment header, List<TransactionSet> sets, List<EnvelopeError> errors) {}

    /** A transaction set: the contents from ST to SE. */
    public record TransactionSet(Segment header, Loop body, List<EnvelopeError> errors) {}

    /**
     * The reason why a group or a transaction set is rejected as a whole.
     *
     * @param code the error code for AK905 or IK502 of a 999
     * @param detail the IK3 segment that locates the error, or {@link Segment#NONE}
     */
    public record EnvelopeError(String code, String message, Segment detail) {
        public EnvelopeError(String code, String message) {
            this(code, message, Segment.NONE);
        }
    }

    public String sender() {
        return header.get(6);
    }

    public String number() {
        return header.get(13);
    }

    /** Returns whether the usage indicator (ISA15) is anything but P (production), such as T or I (information). */
    public boolean isTest() {
        return !header.get(15).equalsIgnoreCase("P");
    }
}
