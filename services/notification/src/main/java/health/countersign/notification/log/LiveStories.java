package health.countersign.notification.log;

import health.countersign.notification.cursor.Progress;
import health.countersign.notification.event.Delivery;
import health.countersign.notification.event.Fact;
import health.countersign.notification.story.LaneStory;
import health.countersign.platform.log.TopicLane;
import java.time.Instant;
import java.util.List;

/**
 * Puts what is told into the window, where subscriptions find it.
 *
 * @param begin what was told before is only read to understand the rest
 */
record LiveStories(Window window, Voices voices, Progress begin) implements LogStories.Audience {
    @Override
    public boolean isFull() {
        return false; // the window forgets what is oldest
    }

    @Override
    public void hear(int lane, List<Delivery> told, LaneStory story) {
        List<Delivery> news = told.stream()
                .filter(delivery -> !begin.has(delivery.notification().place()))
                .toList();
        window.add(lane, news, story.frontier(), story.lookback());
    }

    @Override
    public void read(List<Fact> facts) {
        voices.hear(facts);
    }

    @Override
    public void heard(Instant time) {
        window.heard(time);
    }

    @Override
    public void lost(TopicLane lane, long from) {
        begin.lose(lane, from);
        window.lose(lane, from);
    }
}
