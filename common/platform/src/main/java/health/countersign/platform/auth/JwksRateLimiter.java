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

    /**
     * The state of the rate limiter: a token bucket, stored as a timestamp. Each second between this timestamp and now
     * allows one load of the issuer's keys. Each load advances the timestamp by one second, and must wait if the result
     * is in the future.
     */
    private Instant usedUntil = Instant.MIN;

    /**
     * Counts one load of the issuer's keys against the rate limit. Returns how long the caller must wait before loading
     * them.
     */
    Duration acquire(Instant now) {
        Instant earliest = now.minus(BURST_WINDOW);
        usedUntil = (usedUntil.isBefore(earliest) ? earliest : usedUntil).plus(PAUSE);
        return usedUntil.isAfter(now) ? PAUSE : Duration.ZERO;
    }
}
