package health.countersign.member.readmodel;

import health.countersign.platform.log.EventConsumer;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers the end offsets that the Kafka partitions had at startup, and reports whether the read model has consumed
 * all records up to those offsets.
 */
public final class StartupEndOffsets {
    /** The topics from which the read model is built. */
    private static final Set<Topic> TOPICS = Set.of(Topic.PROPOSALS, Topic.ANSWERS, Topic.OUTCOMES);

    private final EventLog log;
    private final int lanes;
    private Optional<EventConsumer> consumer = Optional.empty();
    private Optional<Map<TopicLane, Long>> remaining = Optional.empty();

    public StartupEndOffsets(EventLog log, int lanes) {
        this.log = log;
        this.lanes = lanes;
    }

    /** Sets the consumer that reads the event log for the read model. */
    public void setConsumer(EventConsumer joined) {
        consumer = Optional.of(joined);
    }

    /**
     * Handles log truncation: Kafka has lost the lane's records from offset {@code from} onward. Lowers the lane's
     * saved end offset, so that the service does not wait for the lost records.
     */
    public void onTruncated(TopicLane lane, long from) {
        remaining.ifPresent(ends -> ends.computeIfPresent(lane, (known, end) -> Math.min(end, from)));
    }

    /**
     * Returns whether the consumer has reached the end offsets that the brokers first reported after startup. The
     * future fails while the brokers are unavailable.
     */
    public Future<Boolean> areReached() {
        if (remaining.isEmpty()) {
            return log.bounds(TopicLane.all(TOPICS, lanes)).map(bounds -> {
                Map<TopicLane, Long> ends = new HashMap<>();
                bounds.forEach((lane, now) -> {
                    if (now.oldest() < now.end()) {
                        ends.put(lane, now.end());
                    }
                });
                remaining = Optional.of(ends);
                return ends.isEmpty();
            });
        }
        if (consumer.isEmpty() || remaining.get().isEmpty()) {
            return Future.succeededFuture(remaining.get().isEmpty());
        }
        return consumer.get().laggingLanes(Map.copyOf(remaining.get())).map(behind -> {
            remaining.get().keySet().retainAll(behind);
            return behind.isEmpty();
        });
    }
}
