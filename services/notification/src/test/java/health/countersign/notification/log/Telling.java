package health.countersign.notification.log;

import health.countersign.domain.ChangeId;
import health.countersign.notification.Cast;
import health.countersign.notification.Script;
import health.countersign.notification.cursor.Marks;
import health.countersign.notification.cursor.Progress;
import health.countersign.notification.event.Delivery;
import health.countersign.notification.event.Fact;
import health.countersign.notification.event.Flow;
import health.countersign.notification.event.Notification;
import health.countersign.notification.event.Place;
import health.countersign.notification.event.Sentences;
import health.countersign.notification.story.LaneMemory;
import health.countersign.notification.story.LaneStory;
import health.countersign.notification.story.LifeOfChange;
import health.countersign.platform.log.Topic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads a script's topics side by side in an order that a seed decides, and keeps what is told. */
public final class Telling {
    /** Long after everything in a script. */
    public static final Instant LATER = Instant.parse("2000-01-01T00:00:00Z");

    private final LaneStory story;
    private final Window window;
    private final List<Notification> told = new ArrayList<>();

    private Telling(LaneStory story, Window window) {
        this.story = story;
        this.window = window;
    }

    /** Tells everything, with any interleaving of the topics. */
    public static Telling of(Script script, long seed) {
        LaneMemory memory = memory(change -> Optional.empty());
        return of(memory, script, seed, new long[Flow.TOPICS.size()], place -> false);
    }

    /** Tells again what comes after a progress, with what this telling knows of changes that began before. */
    public Telling again(Script script, long seed, Marks progress) {
        long[] from = progress.lookback();
        LaneMemory memory = memory(change -> story.memory().lifeBefore(change, from));
        return of(memory, script, seed, from, progress.copy()::has);
    }

    private static LaneMemory memory(Function<ChangeId, Optional<LifeOfChange>> elsewhere) {
        return new LaneMemory(new Sentences(Map.of()), 10_000, elsewhere);
    }

    private static Telling of(LaneMemory memory, Script script, long seed, long[] from, Predicate<Place> had) {
        List<long[]> starts = new ArrayList<>();
        for (int lane = 0; lane < Cast.LANES; lane++) {
            starts.add(lane == Script.LANE ? from : new long[Flow.TOPICS.size()]);
        }
        Progress start = Progress.at(starts);
        Telling telling = new Telling(new LaneStory(Script.LANE, memory, from, had), new Window(10_000, start, start));
        telling.read(script, new Random(seed), from);
        return telling;
    }

    private void read(Script script, Random random, long[] from) {
        Map<Topic, List<Fact>> rest = new EnumMap<>(Topic.class);
        Flow.TOPICS.forEach(topic -> rest.put(
                topic,
                new ArrayList<>(script.facts(topic).stream()
                        .filter(fact -> fact.place().offset() >= from[Flow.index(topic)])
                        .toList())));
        List<Topic> left = new ArrayList<>(rest.keySet());
        while (!left.isEmpty()) {
            Topic topic = left.get(random.nextInt(left.size()));
            List<Fact> facts = rest.get(topic);
            int count = Math.min(random.nextInt(5), facts.size());
            if (count > 0) {
                story.offer(
                        topic,
                        List.copyOf(facts.subList(0, count)),
                        facts.get(count - 1).place().offset() + 1);
                facts.subList(0, count).clear();
            } else if (facts.isEmpty()) {
                readToEnd(story, topic);
                left.remove(topic);
            } else {
                // The next record can be read as late as the tolerance allows.
                story.current(topic, facts.get(0).time().plus(LaneStory.TOLERANCE));
            }
            List<Delivery> news = story.advance(LATER);
            news.forEach(each -> told.add(each.notification()));
            window.add(Script.LANE, news, story.frontier(), story.lookback());
        }
    }

    private static void readToEnd(LaneStory story, Topic topic) {
        long[] everything = new long[Flow.TOPICS.size()];
        Arrays.fill(everything, Long.MAX_VALUE);
        story.current(topic, LATER);
        story.settle(topic, everything);
    }

    public boolean isThrough() {
        return story.hasTold(story.offered());
    }

    public List<Notification> told() {
        return told;
    }

    public Window window() {
        return window;
    }

    /** What somebody hears who goes on from here in this telling's window. */
    public List<String> after(Progress progress, Consumer<Progress> each) {
        List<String> heard = new ArrayList<>();
        for (long number = window.first(); number < window.end(); number++) {
            Delivery entry = window.get(number);
            Place place = entry.notification().place();
            if (!progress.has(place)) {
                progress.lane(place.lane()).pass(entry);
                heard.add(entry.notification().id());
                each.accept(progress);
            }
        }
        return heard;
    }
}
