package health.countersign.validator.writer;

import java.time.Duration;
import java.time.Instant;

/**
 * Detects that this process reads a lane's commits from the ledger much later than Kafka reports them. This happens if
 * its ledger node is down, is cut off from the other nodes, or is still synchronizing.
 *
 * <p>The detector measures how long the process takes to read up to the latest reported commit, and then starts the
 * next measurement. It is not thread-safe.
 */
final class LedgerLagDetector {
    private long target;
    private Instant since = Instant.MAX;
    private boolean behind;

    /**
     * Updates the measurement. Call it at intervals that are much shorter than the limit.
     *
     * @param read the sequence number of the last commit that this process has read from the ledger
     * @param reported the highest sequence number that Kafka has reported as committed
     * @return true from the moment that a measurement exceeds the limit, until the process has read all reported
     *     commits or a measurement ends within the limit
     */
    boolean isBehind(long read, long reported, Instant now, Duration limit) {
        boolean overdue = since.isBefore(now.minus(limit));
        if (read < target) {
            behind |= overdue;
        } else {
            behind = overdue && read < reported;
            target = reported;
            since = read < reported ? now : Instant.MAX;
        }
        return behind;
    }
}
