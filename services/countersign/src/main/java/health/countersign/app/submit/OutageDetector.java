package health.countersign.app.submit;

/**
 * Decides when an import stops because a service is unavailable. Otherwise each remaining patient would wait for its
 * own timeout. Thread-safe.
 */
final class OutageDetector {
    private static final int MAX_CONSECUTIVE_FAILURES = 16;

    private long failures;
    private long failuresBeforeLastSuccess;
    private boolean anyFailure;
    private boolean stopped;

    /** The start of an attempt to send a part or a document. */
    record Attempt(long earlierFailures) {}

    synchronized Attempt startAttempt() {
        return new Attempt(failures);
    }

    /**
     * Records whether an attempt failed because of a service, and not because of its content. A success clears only the
     * failures from before its start, because the service may have accepted it before the outage began.
     */
    synchronized void recordAttempt(Attempt attempt, boolean serviceFailed) {
        if (serviceFailed) {
            failures++;
            anyFailure = true;
            stopped |= failures - failuresBeforeLastSuccess >= MAX_CONSECUTIVE_FAILURES;
        } else {
            failuresBeforeLastSuccess = Math.max(failuresBeforeLastSuccess, attempt.earlierFailures());
        }
    }

    synchronized void stop() {
        anyFailure = true;
        stopped = true;
    }

    synchronized boolean isStopped() {
        return stopped;
    }

    synchronized boolean hasAnyFailure() {
        return anyFailure;
    }
}
