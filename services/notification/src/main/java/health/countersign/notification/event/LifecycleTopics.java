package health.countersign.notification.event;

import health.countersign.platform.log.Topic;
import java.util.List;

/**
 * The topics that carry the lifecycle of a change, in the order in which a change passes through them. Offset arrays
 * are indexed in this order.
 */
public final class LifecycleTopics {
    public static final List<Topic> TOPICS =
            List.of(Topic.PROPOSALS, Topic.ANSWERS, Topic.BATCHES, Topic.SEALS, Topic.OUTCOMES);

    private LifecycleTopics() {}

    public static int index(Topic topic) {
        int index = TOPICS.indexOf(topic);
        if (index < 0) {
            throw new IllegalArgumentException("not a change lifecycle topic: " + topic);
        }
        return index;
    }
}
