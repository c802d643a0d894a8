package health.countersign.platform.log;

/**
 * The position of a record in the log. Positions within a lane ascend and may have gaps. Positions in different lanes
 * are not comparable.
 */
public record Position(Topic topic, int lane, long offset) {
    public Position {
        if (lane < 0 || offset < 0) {
            throw new IllegalArgumentException("lane and offset must not be negative");
        }
    }

    /** Returns the topic and lane of this position. */
    public TopicLane topicLane() {
        return new TopicLane(topic, lane);
    }

    @Override
    public String toString() {
        return topic.wire() + "/" + lane + "/" + offset;
    }
}
