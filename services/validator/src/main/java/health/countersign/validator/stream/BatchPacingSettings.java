package health.countersign.validator.stream;

import health.countersign.domain.Backoff;
import health.countersign.domain.Batch;
import health.countersign.platform.settings.Default;
import java.time.Duration;

/**
 * Controls how often the validator drafts batches and requests the time, and how large a batch may be. No decision
 * depends on these settings.
 *
 * @param minInterval the minimum time between two batches of a lane; use {@link #REAL_LEDGER} for a real ledger
 * @param maxChanges the maximum number of changes in a batch, 1 to 500
 * @param tick how often to request the time on a lane without responses, once a deadline has passed by the local clock
 * @param idleTick how often to request it while no deadline has passed by the local clock, which may be wrong
 */
public record BatchPacingSettings(
        @Default("0ms") Duration minInterval,
        @Default("" + Batch.MAX_CHANGES) int maxChanges,
        @Default("1s") Duration tick,
        @Default("60s") Duration idleTick) {
    /** The minimum interval for BigchainDB with Tendermint, which works best with few, large transactions. */
    public static final Duration REAL_LEDGER = Duration.ofMillis(500);

    private static final Backoff BACKOFF_MILLIS = Backoff.doubling(500, 32_000);

    public BatchPacingSettings {
        if (maxChanges < 1 || maxChanges > Batch.MAX_CHANGES) {
            throw new IllegalArgumentException("'max-changes' must be between 1 and " + Batch.MAX_CHANGES);
        }
    }

    /** Returns the delay before the next draft, in milliseconds, after the given number of failed drafts. */
    long pauseMillis(int setbacks) {
        long pause = setbacks == 0 ? 0 : BACKOFF_MILLIS.delay(setbacks - 1);
        return Math.max(minInterval.toMillis(), pause);
    }
}
