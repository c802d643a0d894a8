package health.countersign.validator.stream;

import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.streams.processor.Cancellable;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ProcessorContext;

/**
 * Decides when a lane commits its Kafka transaction. Each commit costs many broker requests, so a lane requests one
 * only for its output. The output must not wait long, because an open transaction hides all later records from
 * consumers, including the events that report ledger commits.
 */
final class CommitScheduler {

    /** The Kafka Streams property that holds the maximum time for which output waits for its commit. */
    static final String MAX_DELAY_CONFIG = "countersign.commit.delay.ms";

    /** The minimum time between two immediate commits for output that is not urgent. */
    private static final long MIN_INTERVAL_MILLIS = 60;

    private final ProcessorContext<?, ?> context;
    private final Duration maxDelay;
    private Optional<Cancellable> scheduled = Optional.empty();
    private long lastCommit;

    CommitScheduler(ProcessorContext<?, ?> context) {
        this.context = context;
        this.maxDelay =
                Duration.ofMillis((Long) context.appConfigs().getOrDefault(MAX_DELAY_CONFIG, MIN_INTERVAL_MILLIS));
    }

    /**
     * Requests a commit for output that was just forwarded.
     *
     * <p>The minimum interval is measured up to the append time of the input record, not up to the wall-clock time.
     * Otherwise, one slow commit could use up the whole interval, and a lane with a backlog would commit after every
     * record and never catch up.
     *
     * @param urgent whether the output is a batch for the ledger, which is always committed at once
     */
    void onOutput(boolean urgent, long appended) {
        if (urgent || Math.min(context.currentSystemTimeMs(), appended) - lastCommit >= MIN_INTERVAL_MILLIS) {
            commit();
        } else if (scheduled.isEmpty()) {
            // A timer can be late by one poll. Each of them therefore gets half of the delay.
            Duration delay = Duration.ofMillis(Math.max(1, maxDelay.toMillis() / 2));
            scheduled = Optional.of(context.schedule(delay, PunctuationType.WALL_CLOCK_TIME, due -> commit()));
        }
    }

    private void commit() {
        scheduled.ifPresent(Cancellable::cancel);
        scheduled = Optional.empty();
        lastCommit = context.currentSystemTimeMs();
        context.commit();
    }
}
