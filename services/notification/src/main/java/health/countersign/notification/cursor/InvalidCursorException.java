package health.countersign.notification.cursor;

/** A cursor that we did not make, or not for this subscriber and this log. */
public final class InvalidCursorException extends RuntimeException {
    public InvalidCursorException() {
        this(null);
    }

    InvalidCursorException(Throwable cause) {
        super("the cursor was not issued to this subscriber", cause);
    }
}
