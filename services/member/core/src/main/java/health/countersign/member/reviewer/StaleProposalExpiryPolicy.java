package health.countersign.member.reviewer;

import health.countersign.domain.Header;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides when a pending proposal is assumed to have expired. Kafka retains proposals forever, but deletes rejection
 * and expiry events after a retention period. A proposal that failed long ago can therefore look as if it were still
 * pending.
 *
 * <p>The policy waits until one retention period has passed since the proposal's deadline. If a complete read of the
 * ledger after that time does not find the proposal, the proposal is treated as expired. All times are Kafka append
 * times.
 */
public final class StaleProposalExpiryPolicy {
    private final Duration retention;
    private final Map<Integer, Instant> ledgerReadAt = new ConcurrentHashMap<>();

    /**
     * Creates the policy.
     *
     * @param retention how long Kafka retains the validator's outcome events, such as rejections
     */
    public StaleProposalExpiryPolicy(Duration retention) {
        this.retention = retention;
    }

    /**
     * Records that the local database has caught up with the ledger on this lane.
     *
     * @param time the time up to which the database is complete, according to the Kafka broker's clock
     */
    public void recordLedgerRead(int lane, Instant time) {
        ledgerReadAt.put(lane, time);
    }

    /**
     * Returns whether a proposal that is not on the ledger can be treated as expired. First, Kafka's retention period
     * must have passed since the proposal's deadline. The service must then have read the lane from the ledger again.
     */
    public boolean hasEnded(int lane, Header header) {
        return isPastRetention(header, ledgerReadAt.getOrDefault(lane, Instant.EPOCH));
    }

    /**
     * Returns whether a proposal is recent enough to still need a review. A proposal is too old only if its deadline
     * passed before this service last read the lane from the ledger.
     */
    public boolean isRecent(int lane, Header header) {
        return !header.deadline().isBefore(ledgerReadAt.getOrDefault(lane, Instant.MAX));
    }

    /**
     * Returns whether Kafka may already have deleted the proposal's rejection or expiry event by the given time. That
     * is possible once the retention period has passed since the proposal's deadline.
     */
    public boolean isPastRetention(Header header, Instant time) {
        return header.deadline().isBefore(cutoff(time));
    }

    /**
     * Returns the given time minus the retention period. Kafka no longer holds rejection or expiry events from before
     * the returned time.
     */
    public Instant cutoff(Instant time) {
        return time.minus(retention);
    }
}
