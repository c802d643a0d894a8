package health.countersign.member.reviewer;

import health.countersign.domain.Header;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides when to treat a pending proposal as expired although no rejection or expiry event was seen. Kafka retains
 * proposals forever, but these events only for a limited time. Two conditions must hold. The proposal's deadline plus
 * the retention period has passed, and a complete ledger read after that time did not find the change. All times are
 * Kafka append times.
 */
public final class OutcomeRetentionPolicy {
    private final Duration retention;
    private final Map<Integer, Instant> ledgerReadAt = new ConcurrentHashMap<>();

    /**
     * Creates the policy.
     *
     * @param retention how long Kafka retains the validator's outcome events, such as rejections
     */
    public OutcomeRetentionPolicy(Duration retention) {
        this.retention = retention;
    }

    /** Records that the store has everything that the ledger held for this lane at the given event log time. */
    public void recordLedgerRead(int lane, Instant time) {
        ledgerReadAt.put(lane, time);
    }

    /**
     * Returns whether a proposal that is not on the ledger can be treated as expired. That is true if its deadline plus
     * Kafka's retention period had passed when the lane was last read from the ledger.
     */
    public boolean hasEnded(int lane, Header header) {
        return isPastRetention(header, ledgerReadAt.getOrDefault(lane, Instant.EPOCH));
    }

    /**
     * Returns whether a proposal's deadline had not yet passed when its lane was last read from the ledger. Only such a
     * proposal can still need a response.
     */
    public boolean isRecent(int lane, Header header) {
        return !header.deadline().isBefore(ledgerReadAt.getOrDefault(lane, Instant.MAX));
    }

    /**
     * Returns whether, at the given time, the proposal's deadline lies further back than Kafka retains rejection and
     * expiry events.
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
