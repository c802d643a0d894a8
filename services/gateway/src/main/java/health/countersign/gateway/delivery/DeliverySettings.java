package health.countersign.gateway.delivery;

import health.countersign.platform.settings.Default;
import java.time.Duration;

/**
 * How messages are delivered.
 *
 * @param parallel how many at once; those about one patient go one after the other
 * @param longestPause between two tries of a message that waits; the first pause is a second, and each is twice the
 *     last
 */
public record DeliverySettings(
        @Default("16") int parallel, @Default("1m") Duration longestPause) {
    public DeliverySettings {
        if (parallel < 1 || parallel > 32 || longestPause.isZero()) {
            throw new IllegalArgumentException("'parallel' must be between 1 and 32, and 'longest-pause' positive");
        }
    }
}
