package health.countersign.processes;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.awaitility.pollinterval.PollInterval;

/**
 * The pauses of one wait. A cheap condition is checked again soon. An expensive one is followed by a pause as long as
 * its check, so that polling leaves the processors to the work that the test waits for.
 */
public final class AdaptivePollInterval implements PollInterval {
    private static final long STEP_MILLIS = 10;
    private static final long MAX_CHEAP_MILLIS = 100;
    private static final long MAX_MILLIS = 1_000;

    private final LongSupplier nanoTime;
    private long checkStartNanos;

    /** Creates the pauses for a wait that starts now. */
    public AdaptivePollInterval() {
        this(System::nanoTime);
    }

    AdaptivePollInterval(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.checkStartNanos = nanoTime.getAsLong();
    }

    @Override
    public Duration next(int pollCount, Duration previous) {
        long now = nanoTime.getAsLong();
        long checkMillis = Duration.ofNanos(now - checkStartNanos).toMillis();
        long cheapMillis = Math.min(STEP_MILLIS * pollCount, MAX_CHEAP_MILLIS);
        Duration pause = Duration.ofMillis(Math.min(Math.max(cheapMillis, checkMillis), MAX_MILLIS));
        checkStartNanos = now + pause.toNanos();
        return pause;
    }
}
