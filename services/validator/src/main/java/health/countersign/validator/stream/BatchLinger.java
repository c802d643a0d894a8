package health.countersign.validator.stream;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Proposal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Briefly holds back a batch while large changes are under review, so that they can join it. Every batch costs each
 * organization the same signatures, requests and transactions, and an import would otherwise need one for almost every
 * change. Small changes never cause a wait. All times are wall-clock milliseconds.
 */
final class BatchLinger {
    /** The number of modified items from which a change is large. */
    static final int MIN_TOUCHES = 32;

    /** The number of approved changes with which a batch no longer waits. */
    static final int ENOUGH_CHANGES = 8;

    /** The longest wait of a batch, and the longest time for which a change is expected to get its approvals. */
    static final long MAX_MILLIS = 400;

    private final Map<ChangeId, Long> expectedUntil = new HashMap<>();
    private long deadline = Long.MAX_VALUE;

    void onProposal(Proposal proposal, long now) {
        if (proposal.header().touches().size() >= MIN_TOUCHES) {
            expectedUntil.values().removeIf(until -> until <= now);
            expectedUntil.putIfAbsent(proposal.id(), now + MAX_MILLIS);
        }
    }

    /** Returns how much longer a batch that is otherwise due should wait. */
    long remainingMillis(Predicate<ChangeId> underReview, long now) {
        expectedUntil.keySet().removeIf(underReview.negate());
        deadline = Math.min(deadline, now + MAX_MILLIS);
        long until = Math.min(deadline, expectedUntil.values().stream().reduce(now, Math::max));

        return Math.max(0, until - now);
    }

    /** Gives the next batch the full wait again. */
    void reset() {
        deadline = Long.MAX_VALUE;
    }
}
