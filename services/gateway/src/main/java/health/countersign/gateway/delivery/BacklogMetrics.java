package health.countersign.gateway.delivery;

import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.platform.VerticleDependencies;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Publishes, for each state, the number of undelivered messages and the age of the oldest one. It also publishes the
 * number of delivered messages that await a review.
 */
final class BacklogMetrics {
    private static final List<MessageState> UNDELIVERED =
            Stream.of(MessageState.values()).filter(MessageState::isBlocking).toList();

    private final Journal journal;
    private final InstantSource clock;
    private final Map<MessageState, Long> counts = new ConcurrentHashMap<>();
    private final Map<MessageState, Instant> oldestArrivals = new ConcurrentHashMap<>();
    private final AtomicLong unreviewed = new AtomicLong();

    BacklogMetrics(Journal journal, VerticleDependencies platform) {
        this.journal = journal;
        this.clock = platform.clock();
        Gauge.builder("countersign.gateway.unreviewed.messages", unreviewed::get)
                .description("delivered messages with warnings that need attention, and that nobody has reviewed")
                .register(platform.metrics());
        for (MessageState state : UNDELIVERED) {
            Gauge.builder("countersign.gateway.messages", () -> counts.getOrDefault(state, 0L))
                    .description("messages that the gateway has stored but not yet delivered")
                    .tag("state", state.wire())
                    .register(platform.metrics());
            Gauge.builder("countersign.gateway.oldest.message.seconds", () -> oldestAgeSeconds(state))
                    .description("age of the oldest message in this state, or 0 if there is none")
                    .tag("state", state.wire())
                    .register(platform.metrics());
        }
    }

    /** Queries the journal. If a query fails, the metrics keep describing the last known backlog. */
    void refresh() {
        journal.countUnreviewed().onSuccess(unreviewed::set);
        for (MessageState state : UNDELIVERED) {
            journal.count(Set.of(state), true).onSuccess(count -> counts.put(state, count));
            journal.list(Set.of(state), true, 0, 1).onSuccess(oldest -> setOldest(state, oldest));
        }
    }

    private void setOldest(MessageState state, List<JournalEntry> oldest) {
        if (oldest.isEmpty()) {
            oldestArrivals.remove(state);
        } else {
            oldestArrivals.put(state, oldest.get(0).received());
        }
    }

    private long oldestAgeSeconds(MessageState state) {
        Instant now = clock.instant();
        return Duration.between(oldestArrivals.getOrDefault(state, now), now).toSeconds();
    }
}
