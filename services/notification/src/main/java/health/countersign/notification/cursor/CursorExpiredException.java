package health.countersign.notification.cursor;

import health.countersign.platform.log.TopicLane;
import java.util.List;
import java.util.Map;

/** Thrown when Kafka has deleted records that a subscriber has not yet received. */
public final class CursorExpiredException extends RuntimeException {
    /** A range of deleted offsets: {@code from} is inclusive, {@code until} is exclusive. */
    public record Gap(TopicLane lane, long from, long until) {
        /** Returns the JSON form that is sent to subscribers. */
        public Map<String, Object> tree() {
            String topic = lane.topic().wire();
            return Map.of("topic", topic, "lane", lane.lane(), "from", Math.max(0, from), "until", until);
        }
    }

    private final transient List<Gap> gaps;

    public CursorExpiredException(List<Gap> gaps) {
        super("the cursor has expired: Kafka has deleted the offset ranges " + gaps);
        this.gaps = List.copyOf(gaps);
    }

    public List<Gap> gaps() {
        return gaps;
    }

    /** Moves the subscriber's position past all offset ranges that Kafka has deleted. */
    public void skip(SubscriptionPosition position) {
        gaps.forEach(gap -> position.lane(gap.lane().lane()).skip(gap.lane().topic(), gap.until()));
    }
}
