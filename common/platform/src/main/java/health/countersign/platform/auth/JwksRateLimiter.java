package health.countersign.platform.auth;

import java.time.Duration;
import java.time.Instant;

/**
 * Limits how often an issuer's keys are loaded: once per second, with a burst of up to sixty loads after an idle
 * minute.
 */
final class JwksRateLimiter {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration BURST_WINDOW = Duration.ofMinutes(1);

    /** The instant up to which past loads have used up the rate limit. Each load advances it by one second. */
    private Instant usedUntil = Instant.MIN;

    /** Records one more load and returns how long it must wait. */
    Duration acquire(Instant now) {
        Instant earliest = now.minus(BURST_WINDOW);
        usedUntil = (usedUntil.isBefore(earliest) ? earliest : usedUntil).plus(PAUSE);
        return usedUntil.isAfter(now) ? PAUSE : Duration.ZERO;
    }
}
