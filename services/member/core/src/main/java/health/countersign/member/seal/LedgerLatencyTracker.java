package health.countersign.member.seal;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Tracks the moving average of the ledger's latency. A measurement starts when this organization seals a ledger
 * transaction, and ends when it receives the committed transaction from the ledger. This excludes the earlier wait in
 * the queue, so the result hardly depends on how many changes are queued.
 */
final class LedgerLatencyTracker {
    /** Each new measurement has a weight of 1/8 in the moving average, so one slow batch has little effect. */
    private static final int SMOOTHING = 8;

    private final LongSupplier nanoTime;
    private final Map<Integer, Long> sealedAt = new HashMap<>();
    private long averageNanos;

    LedgerLatencyTracker(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records that the next batch of a lane was sealed. */
    synchronized void onSealed(int lane) {
        sealedAt.put(lane, nanoTime.getAsLong());
    }

    /** Records that the next batch of a lane arrived from the ledger. */
    synchronized void onCommitted(int lane) {
        Long since = sealedAt.remove(lane);
        if (since != null) {
            averageNanos += (nanoTime.getAsLong() - since - averageNanos) / SMOOTHING;
        }
    }

    /** Returns the average latency in nanoseconds, or 0 before the first batch. */
    synchronized long averageNanos() {
        return averageNanos;
    }
}
