package health.countersign.consortium.founding;

/**
 * Thrown if a consortium cannot be created or updated from the given files. The message explains the reason to the
 * user.
 */
public final class FoundingException extends RuntimeException {
    public FoundingException(String message) {
        super(message);
    }

    public FoundingException(String message, Throwable cause) {
        super(message, cause);
    }
}
