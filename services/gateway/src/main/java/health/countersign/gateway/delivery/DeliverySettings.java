package health.countersign.gateway.delivery;

import health.countersign.platform.settings.Default;
import java.time.Duration;

/**
 * Settings for message delivery.
 *
 * @param parallel the maximum number of concurrent deliveries; messages about one patient are delivered in order
 * @param longestPause the maximum delay between two attempts of a waiting message; the delay starts at one second and
 *     doubles each time
 */
public record DeliverySettings(
        @Default("16") int parallel, @Default("1m") Duration longestPause) {
    private static final Duration MAX_OUTAGE_BACKOFF = Duration.ofSeconds(10);

    public DeliverySettings {
        if (parallel < 1 || parallel > 32) {
            throw new IllegalArgumentException("'parallel' must be between 1 and 32");
        }
        if (longestPause.isZero()) {
            throw new IllegalArgumentException("'longest-pause' must be positive");
        }
    }

    /** Returns the maximum backoff while the organization's service is unavailable or overloaded. */
    Duration maxOutageBackoff() {
        return longestPause.compareTo(MAX_OUTAGE_BACKOFF) < 0 ? longestPause : MAX_OUTAGE_BACKOFF;
    }
}
