package health.countersign.gateway.journal;

/** The journal cannot be read or written. The message names no person. */
public final class JournalException extends RuntimeException {
    JournalException(String message, Throwable cause) {
        super(message, cause);
    }
}
