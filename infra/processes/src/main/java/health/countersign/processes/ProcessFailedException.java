package health.countersign.processes;

/**
 * Thrown when a process cannot be started, exits prematurely or is not ready in time. If the process wrote a log, the
 * exception message includes the end of that log.
 */
public final class ProcessFailedException extends RuntimeException {
    public ProcessFailedException(String message) {
        super(message);
    }

    public ProcessFailedException(String message, Throwable cause) {
        super(message, cause);
    }
}
