package health.countersign.app.submit;

/**
 * Decides when an import stops because a service is unavailable. Otherwise each remaining patient would wait for its
 * own timeout. Thread-safe.
 */
final class OutageDetector {
    private static final int MAX_CONSECUTIVE_FAILURES = 16;

    private int consecutiveFailures;
    private boolean anyFailure;
    private boolean stopped;

    /** Records whether sending a part or a document failed because of a service, and not because of its content. */
    synchronized void recordAttempt(boolean serviceFailed) {
        consecutiveFailures = serviceFailed ? consecutiveFailures + 1 : 0;
        anyFailure |= serviceFailed;
        stopped |= consecutiveFailures >= MAX_CONSECUTIVE_FAILURES;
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
