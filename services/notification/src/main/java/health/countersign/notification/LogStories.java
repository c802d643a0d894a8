package health.countersign.notification;

import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.EventReader;
import health.countersign.platform.log.LaneHandler;
import health.countersign.platform.log.LanePoll;
import health.countersign.platform.log.Recorded;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Feeds the stories of all lanes with what a reader of the log hands over. A poll is done when all of it was told, so
 * whatever waits holds back its topic and nothing is kept without bound.
 */
final class LogStories implements LaneHandler {
    /** Who hears what is told. */
    interface Audience {
        /** Whether nothing more should be told for now. */
        boolean isFull();

        void hear(int lane, List<Delivery> told, LaneStory story);

        /** These are genuine, and are told as soon as all that they build on is. */
        default void read(List<Fact> facts) {
            // Only who looks at the members keeps them.
        }

        /** The log took everything until then that the stories have read. */
        default void heard(Instant time) {
            // Only who gives out places keeps it.
        }

        /** The log has lost a lane from here on. */
        default void lost(TopicLane lane, long from) {
            // What was taken from it stays.
        }
    }

    private static final long LOOK_MILLIS = 100;

    private final Vertx vertx;
    private final EventLog log;
    private final FactSource source;
    private final List<LaneStory> stories;
    private final Audience audience;
    private final Map<TopicLane, Promise<Void>> pending = new HashMap<>();
    private final Map<Integer, Suspect> suspects = new HashMap<>();
    private boolean closed;

    /** What waited in a lane, and the ends of its topics at that time. */
    private record Suspect(LaneStory.Stuck stuck, Map<TopicLane, Long> ends) {}

    LogStories(Vertx vertx, EventLog log, FactSource source, List<LaneStory> stories, Audience audience) {
        this.vertx = vertx;
        this.log = log;
        this.source = source;
        this.stories = List.copyOf(stories);
        this.audience = audience;
    }

    /** Begins to read at these next offsets, with a reader of this name that is the caller's to close. */
    Future<EventReader> read(String name, Map<TopicLane, Long> from) {
        return log.read(name, from, this).onSuccess(this::lookForStuck);
    }

    @Override
    public Future<Void> handle(LanePoll poll) {
        return source.facts(poll).compose(facts -> {
            if (closed) {
                return Future.failedFuture("closed");
            }
            List<Recorded> records = poll.records();
            long next = records.get(records.size() - 1).position().offset() + 1;
            stories.get(poll.lane()).offer(poll.topic(), facts, next);
            audience.read(facts);
            audience.heard(records.get(records.size() - 1).appendTime());
            Promise<Void> done = Promise.promise();
            pending.put(new TopicLane(poll.topic(), poll.lane()), done);
            advance(poll.lane());
            return done.future();
        });
    }

    @Override
    public void lost(TopicLane lane, long from) {
        stories.get(lane.lane()).lose(lane.topic(), from);
        suspects.remove(lane.lane());
        audience.lost(lane, from);
        advance(lane.lane());
    }

    void each(BiConsumer<Integer, LaneStory> action) {
        for (int lane = 0; lane < stories.size(); lane++) {
            action.accept(lane, stories.get(lane));
        }
    }

    LaneStory lane(int lane) {
        return stories.get(lane);
    }

    /** Goes on after the audience was full. */
    void resume() {
        if (!pending.isEmpty()) {
            each((lane, story) -> advance(lane));
        }
    }

    void close() {
        closed = true;
        pending.values().forEach(done -> done.tryFail("closed"));
        pending.clear();
    }

    private void advance(int lane) {
        if (closed || audience.isFull()) {
            return;
        }
        LaneStory story = stories.get(lane);
        List<Delivery> told = story.advance();
        audience.hear(lane, told, story);
        for (Topic topic : Flow.TOPICS) {
            TopicLane key = new TopicLane(topic, lane);
            if (story.isThrough(topic) && pending.containsKey(key)) {
                pending.remove(key).complete();
            }
        }
    }

    /**
     * What waits is told without what it waits for, once everything that stood in its lane then has been offered or
     * waits itself.
     */
    private void lookForStuck(EventReader reader) {
        List<Future<?>> looks = new ArrayList<>();
        each((lane, story) -> {
            if (story.stuck().wanted().isEmpty()) {
                suspects.remove(lane);
            } else if (suspects.containsKey(lane)) {
                looks.add(reader.reached(suspects.get(lane).ends()).onSuccess(reached -> release(lane, reached)));
            } else {
                looks.add(suspect(reader, lane, story.stuck()));
            }
        });
        Future.join(looks).onComplete(looked -> {
            if (!closed) {
                vertx.setTimer(LOOK_MILLIS, fired -> lookForStuck(reader));
            }
        });
    }

    private Future<?> suspect(EventReader reader, int lane, LaneStory.Stuck stuck) {
        Set<TopicLane> topics = new HashSet<>();
        Flow.TOPICS.forEach(topic -> topics.add(new TopicLane(topic, lane)));
        return reader.ends(topics).onSuccess(ends -> suspects.put(lane, new Suspect(stuck, ends)));
    }

    private void release(int lane, Set<TopicLane> reached) {
        LaneStory story = stories.get(lane);
        if (Flow.TOPICS.stream()
                .allMatch(topic -> reached.contains(new TopicLane(topic, lane)) || !story.isThrough(topic))) {
            story.settle(suspects.remove(lane).stuck());
            advance(lane);
        }
    }
}
