package health.countersign.gateway.journal;

/** The journal cannot be read or written. The message names no person. */
public final class JournalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    JournalException(String message, Throwable cause) {
        super(message, cause);
    }
}
