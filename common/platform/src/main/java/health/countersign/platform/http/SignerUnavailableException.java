package health.countersign.platform.http;

/** Thrown if the key service that holds the organization's keys cannot be used now. The operation can be retried. */
public final class SignerUnavailableException extends RuntimeException implements TransientFailure {
    /** Creates an exception without a stack trace, because every write and every retry fails during an outage. */
    public SignerUnavailableException(String message) {
        super(message, null, false, false);
    }
}
