package health.countersign.notification.story;

import health.countersign.notification.event.Delivery;
import health.countersign.notification.event.Fact;
import health.countersign.notification.event.Flow;
import health.countersign.notification.event.Place;
import health.countersign.platform.log.Topic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Merges the topics of one lane into one story, in an order that the log alone decides: not how fast each topic is
 * read, by whom, or when. Within a topic nothing overtakes.
 *
 * <p>An outcome has its turn when the log took it, any other fact {@link #DELAY} later: so an outcome need not wait for
 * what may still come in other topics. A fact brings forward what it {@link Need needs}. That stood in the log before
 * it; if it is not found there, the fact is told without it, or dropped if nobody can know whom it concerns.
 */
public final class LaneStory {
    /** The order is the same everywhere as long as clocks differ by less, and records can be read within this time. */
    public static final Duration TOLERANCE = Duration.ofSeconds(1);

    /** More than the tolerance by the length of a poll that brings nothing. */
    static final Duration DELAY = TOLERANCE.plusMillis(600);

    /** What a fact needs is not behind a full backlog that ends so much later than the fact. */
    private static final Duration MUCH_LATER = Duration.ofMinutes(1);

    private final int lane;
    private final LaneMemory memory;
    private final Map<Topic, Backlog> backlogs = new EnumMap<>(Topic.class);
    private final Predicate<Place> had;
    private Optional<Topic> wanted = Optional.empty();

    /**
     * @param from next offset in each topic of the flow
     * @param had what the audience has had already: it is read for what it tells of the rest and waits for nothing else
     */
    public LaneStory(int lane, LaneMemory memory, long[] from, Predicate<Place> had) {
        this.lane = lane;
        this.memory = memory;
        this.had = had;
        Flow.TOPICS.forEach(topic -> backlogs.put(topic, new Backlog(from[Flow.index(topic)])));
    }

    /** Takes the facts of the next records of a topic; {@code next} is the offset after them. */
    public void offer(Topic topic, List<Fact> facts, long next) {
        backlogs.get(topic).add(facts, next);
    }

    /** Everything has been offered that could be read of this topic at this time. */
    public void current(Topic topic, Instant time) {
        backlogs.get(topic).readUntil(time.minus(TOLERANCE));
    }

    /** Everything that can be told now, in order. */
    public List<Delivery> advance(Instant now) {
        List<Delivery> told = new ArrayList<>();
        for (Optional<Topic> next = next(now); next.isPresent(); next = next(now)) {
            tell(backlogs.get(next.get()), told);
        }
        return told;
    }

    private Optional<Topic> next(Instant now) {
        wanted = Optional.empty();
        Topic first = Collections.min(Flow.TOPICS, Comparator.comparing(topic -> turn(topic, now)));
        return firstCause(first, EnumSet.noneOf(Topic.class));
    }

    /** For a topic of which nothing waits, the earliest that it can be. Nobody waits for a clock that is ahead. */
    private Instant turn(Topic topic, Instant now) {
        Backlog backlog = backlogs.get(topic);
        Optional<Instant> taken = backlog.head().map(Fact::time);
        if (taken.filter(now.plus(TOLERANCE)::isBefore).isPresent()) {
            return Instant.MIN;
        }
        return taken.orElse(backlog.readUntil()).plus(topic == Topic.OUTCOMES ? Duration.ZERO : DELAY);
    }

    /** The topic whose next fact has to be told for this topic to go on; empty if more has to be read first. */
    private Optional<Topic> firstCause(Topic topic, Set<Topic> waiting) {
        Optional<Fact> head = backlogs.get(topic).head();
        if (head.isEmpty()) {
            return Optional.empty();
        }
        Fact fact = head.get();
        waiting.add(topic);
        for (Need need : Need.of(fact, memory)) {
            Backlog there = backlogs.get(need.topic());
            if (waiting.contains(need.topic()) || (had.test(fact.place()) && !isBehind(need.topic()))) {
                continue;
            }
            if (there.meets(need)
                    || (there.isFull() && there.endsBefore(fact.time().plus(MUCH_LATER)))) {
                return firstCause(need.topic(), waiting);
            }
            if (!there.isFull() && !there.isSettledFor(fact.place())) {
                wanted = Optional.of(need.topic());
                return Optional.empty();
            }
        }
        return Optional.of(topic);
    }

    /** Whether there is still something to tell of this topic that the audience has had. */
    private boolean isBehind(Topic topic) {
        return had.test(new Place(topic, lane, backlogs.get(topic).frontier(), 0));
    }

    /** The lookback is that of before: a fact may tell several things, and somebody may stop between them. */
    private void tell(Backlog backlog, List<Delivery> told) {
        long[] before = frontier();
        long[] lookback = memory.oldestOpen().map(LifeOfChange::birth).orElse(before);
        memory.tell(backlog.take(), before)
                .forEach(notification -> told.add(new Delivery(notification, before, lookback)));
    }

    /** The log has lost a topic from here on, and gives the same offsets again. */
    public void lose(Topic topic, long from) {
        backlogs.get(topic).lose(from);
        backlogs.values().forEach(backlog -> backlog.unsettle(topic, from));
    }

    /** Whether the next records of this topic should be offered. */
    public boolean takesMore(Topic topic) {
        return backlogs.get(topic).isShort() || wanted.equals(Optional.of(topic));
    }

    /** Whether nothing waits that stands before these offsets. */
    public boolean hasTold(long[] until) {
        return Flow.TOPICS.stream()
                .allMatch(topic -> backlogs.get(topic)
                        .head()
                        .filter(fact -> fact.place().offset() < until[Flow.index(topic)])
                        .isEmpty());
    }

    /** The next offset of each topic of the flow: everything before it has been offered. */
    public long[] offered() {
        return offsets(Backlog::next);
    }

    /** The next offset of each topic of the flow: everything before it has been told. */
    public long[] frontier() {
        return offsets(Backlog::frontier);
    }

    private long[] offsets(ToLongFunction<Backlog> offset) {
        return Flow.TOPICS.stream().map(backlogs::get).mapToLong(offset).toArray();
    }

    /** Where a reader has to begin that wants to go on from here and to know of every change that is still open. */
    public long[] lookback() {
        return memory.oldestOpen().map(LifeOfChange::birth).orElseGet(this::frontier);
    }

    public LaneMemory memory() {
        return memory;
    }

    /** The topic in which a fact looks for what it needs. */
    public Optional<Topic> wanted() {
        return wanted;
    }

    /** Everything has been offered that this topic held when the story had been {@link #offered} so much. */
    public void settle(Topic topic, long[] offered) {
        backlogs.get(topic).settle(offered);
    }
}
