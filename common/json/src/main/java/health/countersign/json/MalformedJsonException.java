package health.countersign.json;

/**
 * Thrown when {@link StrictJson} rejects its input. The message gives the reason and the position, and never quotes the
 * input.
 */
public final class MalformedJsonException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason why the input was rejected. */
    public enum Reason {
        TOO_LONG("the document is too large"),
        NOT_UTF8("the input is not valid UTF-8"),
        SYNTAX("invalid JSON syntax"),
        TOO_DEEP("arrays and objects are nested too deeply"),
        DUPLICATE_KEY("an object has a duplicate key"),
        NOT_AN_INT64("a number is not a 64-bit integer"),
        LONE_SURROGATE("a string contains an unpaired surrogate"),
        TRAILING("unexpected content after the JSON document");

        private final String description;

        Reason(String description) {
            this.description = description;
        }

        /** Returns a human-readable description. */
        public String description() {
            return description;
        }
    }

    private final Reason reason;
    private final long offset;

    MalformedJsonException(Reason reason, long offset) {
        super(message(reason, offset));
        this.reason = reason;
        this.offset = offset;
    }

    private static String message(Reason reason, long offset) {
        return reason == Reason.TOO_LONG
                ? "%s (the limit is %d bytes)".formatted(reason.description, offset)
                : "%s (at character %d)".formatted(reason.description, offset);
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the offset of the error in characters, or in bytes if the input is too large or not valid UTF-8. */
    public long offset() {
        return offset;
    }
}
