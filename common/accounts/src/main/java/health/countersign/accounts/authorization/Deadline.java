package health.countersign.accounts.authorization;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The period in which the payer must decide an item.
 *
 * @param start the time of the request that added or last changed the item
 * @param due the end of the period, including any extension
 * @param decided the time of the first decision that did not pend the item; empty while the item is open
 */
public record Deadline(Instant start, Instant due, Optional<Instant> decided) {
    /** Returns the time that the payer took. It is never negative, although the two sides' clocks can differ. */
    public Optional<Duration> elapsed() {
        return decided.map(end -> end.isBefore(start) ? Duration.ZERO : Duration.between(start, end));
    }
}
