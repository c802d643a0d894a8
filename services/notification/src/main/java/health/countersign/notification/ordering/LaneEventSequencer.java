package health.countersign.notification.ordering;

import health.countersign.notification.event.EventPosition;
import health.countersign.notification.event.LifecycleTopics;
import health.countersign.notification.event.PositionedNotification;
import health.countersign.notification.event.VerifiedEvent;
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
 * Merges the topics of one lane into a single sequence. The order depends only on the log, not on who reads it, when,
 * or how fast each topic is read. The order within a topic is preserved.
 *
 * <p>An outcome is ordered by its append time, and any other event by its append time plus {@link #DELAY}. An outcome
 * therefore does not have to wait for records that may still arrive in other topics. An event pulls its {@link
 * EventDependency dependencies} ahead of itself, and they were appended before it. If one is not found, the event is
 * emitted without it, or dropped if its recipients cannot be determined.
 */
public final class LaneEventSequencer {
    /**
     * The order is the same on all replicas as long as clock skew is below this and records become readable within this
     * time.
     */
    public static final Duration TOLERANCE = Duration.ofSeconds(1);

    /** Exceeds the tolerance by the duration of an empty poll. */
    static final Duration DELAY = TOLERANCE.plusMillis(600);

    /**
     * A dependency is assumed not to lie beyond a full buffer whose last event is this much later than the dependent
     * event.
     */
    private static final Duration SEARCH_HORIZON = Duration.ofMinutes(1);

    private final int lane;
    private final ChangeStateCache cache;
    private final Map<Topic, TopicBuffer> buffers = new EnumMap<>(Topic.class);
    private final Predicate<EventPosition> delivered;
    private Optional<Topic> awaitedTopic = Optional.empty();

    /**
     * Creates the sequencer of a lane.
     *
     * @param from the next offset in each lifecycle topic
     * @param delivered tests whether a position was already delivered; such an event is read only to rebuild state, and
     *     does not wait for undelivered events
     */
    public LaneEventSequencer(int lane, ChangeStateCache cache, long[] from, Predicate<EventPosition> delivered) {
        this.lane = lane;
        this.cache = cache;
        this.delivered = delivered;
        LifecycleTopics.TOPICS.forEach(
                topic -> buffers.put(topic, new TopicBuffer(from[LifecycleTopics.index(topic)])));
    }

    /** Buffers the events of a topic's next records. {@code next} is the offset after those records. */
    public void offer(Topic topic, List<VerifiedEvent> events, long next) {
        buffers.get(topic).add(events, next);
    }

    /** Declares that every record of the topic that was readable at the given time has been offered. */
    public void markCurrent(Topic topic, Instant time) {
        buffers.get(topic).readUntil(time.minus(TOLERANCE));
    }

    /** Emits and returns, in order, all notifications that are ready. */
    public List<PositionedNotification> advance(Instant now) {
        List<PositionedNotification> emitted = new ArrayList<>();
        for (Optional<Topic> next = next(now); next.isPresent(); next = next(now)) {
            emitNext(buffers.get(next.get()), emitted);
        }
        return emitted;
    }

    private Optional<Topic> next(Instant now) {
        awaitedTopic = Optional.empty();
        Topic first = Collections.min(LifecycleTopics.TOPICS, Comparator.comparing(topic -> orderingTime(topic, now)));
        return resolveNextTopic(first, EnumSet.noneOf(Topic.class));
    }

    /**
     * Returns the ordering time of a topic's next event or, if none is buffered, the earliest time that it can have. An
     * event with a timestamp in the future is due at once.
     */
    private Instant orderingTime(Topic topic, Instant now) {
        TopicBuffer buffer = buffers.get(topic);
        Optional<Instant> appendTime = buffer.head().map(VerifiedEvent::time);
        if (appendTime.filter(now.plus(TOLERANCE)::isBefore).isPresent()) {
            return Instant.MIN;
        }
        return appendTime.orElse(buffer.readUntil()).plus(topic == Topic.OUTCOMES ? Duration.ZERO : DELAY);
    }

    /**
     * Returns the topic whose next event must be emitted so that the given topic can advance. Empty if more records
     * must be read first.
     */
    private Optional<Topic> resolveNextTopic(Topic topic, Set<Topic> waiting) {
        Optional<VerifiedEvent> head = buffers.get(topic).head();
        if (head.isEmpty()) {
            return Optional.empty();
        }
        VerifiedEvent event = head.get();
        waiting.add(topic);
        for (EventDependency dependency : EventDependency.of(event, cache)) {
            TopicBuffer source = buffers.get(dependency.topic());
            if (waiting.contains(dependency.topic())
                    || (delivered.test(event.position()) && !isBehind(dependency.topic()))) {
                continue;
            }
            if (source.satisfies(dependency)
                    || (source.isFull() && source.endsBefore(event.time().plus(SEARCH_HORIZON)))) {
                return resolveNextTopic(dependency.topic(), waiting);
            }
            if (!source.isFull() && !source.isSettledFor(event.position())) {
                awaitedTopic = Optional.of(dependency.topic());
                return Optional.empty();
            }
        }
        return Optional.of(topic);
    }

    /** Returns whether the topic still has unprocessed events that were already delivered. */
    private boolean isBehind(Topic topic) {
        return delivered.test(new EventPosition(topic, lane, buffers.get(topic).frontier(), 0));
    }

    /**
     * Applies the buffer's next event. Its notifications carry the lookback from before the event, because one event
     * may produce several and a subscriber may stop between them.
     */
    private void emitNext(TopicBuffer buffer, List<PositionedNotification> emitted) {
        long[] before = frontier();
        long[] lookback = cache.oldestOpen().map(ChangeLifecycle::startOffsets).orElse(before);
        cache.apply(buffer.take(), before)
                .forEach(notification -> emitted.add(new PositionedNotification(notification, before, lookback)));
    }

    /** Handles the truncation of a topic at the given offset. The log will reuse those offsets. */
    public void truncate(Topic topic, long from) {
        buffers.get(topic).truncate(from);
        buffers.values().forEach(buffer -> buffer.unsettle(topic, from));
    }

    /** Returns whether the next records of the topic should be offered. */
    public boolean acceptsMore(Topic topic) {
        return buffers.get(topic).needsMore() || awaitedTopic.equals(Optional.of(topic));
    }

    /** Returns whether all buffered events before the given offsets have been emitted. */
    public boolean hasEmitted(long[] until) {
        return LifecycleTopics.TOPICS.stream()
                .allMatch(topic -> buffers.get(topic)
                        .head()
                        .filter(event -> event.position().offset() < until[LifecycleTopics.index(topic)])
                        .isEmpty());
    }

    /** Returns, for each lifecycle topic, the offset after the last record offered. */
    public long[] offered() {
        return offsets(TopicBuffer::next);
    }

    /** Returns, for each lifecycle topic, the offset before which everything has been emitted. */
    public long[] frontier() {
        return offsets(TopicBuffer::frontier);
    }

    private long[] offsets(ToLongFunction<TopicBuffer> offset) {
        return LifecycleTopics.TOPICS.stream()
                .map(buffers::get)
                .mapToLong(offset)
                .toArray();
    }

    /** Returns the offsets at which a reader must start in order to resume here and know every open change. */
    public long[] lookback() {
        return cache.oldestOpen().map(ChangeLifecycle::startOffsets).orElseGet(this::frontier);
    }

    public ChangeStateCache cache() {
        return cache;
    }

    /** Returns the topic in which an event is waiting for a dependency, if any. */
    public Optional<Topic> awaitedTopic() {
        return awaitedTopic;
    }

    /**
     * Declares that all records have been offered that the topic held when {@link #offered} returned the given offsets.
     */
    public void settle(Topic topic, long[] offered) {
        buffers.get(topic).settle(offered);
    }
}
