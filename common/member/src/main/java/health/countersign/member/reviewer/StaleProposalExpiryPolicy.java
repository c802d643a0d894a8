package health.countersign.member.reviewer;

import health.countersign.domain.Header;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides when a pending proposal is assumed to have expired. Kafka retains proposals forever, but deletes rejection
 * and expiry events after a retention period. An old proposal can therefore appear to be pending. It is treated as
 * expired if two conditions hold. First, the retention period has elapsed since its deadline. Second, a complete read
 * of the ledger after that time did not find the proposal. All times are Kafka append times.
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
     * @param time the Kafka time as of which the database is complete
     */
    public void recordLedgerRead(int lane, Instant time) {
        ledgerReadAt.put(lane, time);
    }

    /**
     * Returns whether a proposal that is not on the ledger can be treated as expired. Its lane must have been read from
     * the ledger after the proposal's deadline plus Kafka's retention period.
     */
    public boolean hasEnded(int lane, Header header) {
        return isPastRetention(header, ledgerReadAt.getOrDefault(lane, Instant.EPOCH));
    }

    /**
     * Returns whether a proposal's deadline is no earlier than the last time that this service read the proposal's lane
     * from the ledger. Proposals with an earlier deadline no longer need an approval or refusal.
     */
    public boolean isRecent(int lane, Header header) {
        return !header.deadline().isBefore(ledgerReadAt.getOrDefault(lane, Instant.MAX));
    }

    /**
     * Returns whether Kafka may already have deleted the proposal's rejection or expiry event. This is true if the
     * proposal's deadline plus the retention period is before the given time.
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
