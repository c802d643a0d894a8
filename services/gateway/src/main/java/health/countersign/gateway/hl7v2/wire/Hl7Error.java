package health.countersign.gateway.hl7v2.wire;

/**
 * An error or warning about a message, for an ERR segment. The text never repeats the offending value.
 *
 * @param location the location, such as {@code PID^1^7}
 */
public record Hl7Error(Code code, String location, String text) {
    /** The error codes of HL7 table 0357. */
    public enum Code {
        SEGMENT(100, "Segment sequence error"),
        MISSING(101, "Required field missing"),
        DATA_TYPE(102, "Data type error"),
        TABLE_VALUE(103, "Table value not found"),
        MESSAGE_TYPE(200, "Unsupported message type"),
        EVENT(201, "Unsupported event code"),
        PROCESSING_ID(202, "Unsupported processing id"),
        VERSION(203, "Unsupported version id"),
        INTERNAL(207, "Application internal error"),
        /** A failure that is unrelated to the message, so the same message can succeed later. */
        TRANSIENT(207, "Application internal error");

        final int number;
        final String title;

        Code(int number, String title) {
            this.number = number;
            this.title = title;
        }
    }

    /**
     * Returns whether the acknowledgment is AR (the gateway does not accept the message) rather than AE (the message
     * has an error).
     */
    boolean isRejection() {
        return code.number >= Code.MESSAGE_TYPE.number;
    }

    /** Returns a human-readable description, such as {@code PID^1^3: the text}. */
    public String describe() {
        return location.isEmpty() ? text : location + ": " + text;
    }
}
