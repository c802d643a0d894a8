package health.countersign.notification.ordering;

import health.countersign.notification.event.EventPosition;
import health.countersign.notification.event.LifecycleTopics;
import health.countersign.notification.event.VerifiedEvent;
import health.countersign.platform.log.Topic;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Buffers the events of one topic and lane that were read but not yet emitted, and tracks how far the topic has been
 * read.
 */
final class TopicBuffer {
    /**
     * The default number of events to buffer from one topic. More are buffered only while an event in another topic
     * waits for an event from this topic.
     */
    private static final int DEFAULT_READ_AHEAD = 200;

    /** The maximum number of events to buffer while searching this topic for an event that another one depends on. */
    static final int MAX_READ_AHEAD = 2_000;

    private final Deque<VerifiedEvent> events = new ArrayDeque<>();
    private final Map<EventDependency, Integer> satisfied = new HashMap<>();

    /**
     * One offset for each Kafka topic of the lane. An event before its topic's offset no longer waits for dependencies
     * in this buffer's topic. Those dependencies have all been read or do not exist.
     */
    private final long[] settled = new long[LifecycleTopics.TOPICS.size()];

    private long next;
    private Instant readUntil = Instant.EPOCH;

    /**
     * Creates an empty buffer.
     *
     * @param from the offset of the first record that will be read
     */
    TopicBuffer(long from) {
        this.next = from;
    }

    /** Buffers the events of the next records. {@code after} is the offset after those records. */
    void add(List<VerifiedEvent> more, long after) {
        for (VerifiedEvent event : more) {
            events.add(event);
            EventDependency.satisfiedBy(event).ifPresent(dependency -> satisfied.merge(dependency, 1, Integer::sum));
            readUntil = event.time();
        }
        next = after;
    }

    Optional<VerifiedEvent> head() {
        return Optional.ofNullable(events.peek());
    }

    VerifiedEvent take() {
        return unindex(events.remove());
    }

    /** Drops the events from the given offset on, after a log truncation. The log will reuse those offsets. */
    void truncate(long from) {
        while (!events.isEmpty() && events.getLast().position().offset() >= from) {
            unindex(events.removeLast());
        }
        next = Math.min(next, from);
    }

    private VerifiedEvent unindex(VerifiedEvent event) {
        EventDependency.satisfiedBy(event)
                .ifPresent(dependency -> satisfied.compute(dependency, (key, count) -> count == 1 ? null : count - 1));
        return event;
    }

    boolean satisfies(EventDependency dependency) {
        return satisfied.containsKey(dependency);
    }

    /** Returns the offset after the last record read. */
    long next() {
        return next;
    }

    /** Returns the offset of the first record that has not been emitted. */
    long frontier() {
        return head().map(event -> event.position().offset()).orElse(next);
    }

    /** Returns the time before which all appended records have been read. */
    Instant readUntil() {
        return readUntil;
    }

    void readUntil(Instant time) {
        readUntil = time.isAfter(readUntil) ? time : readUntil;
    }

    boolean endsBefore(Instant time) {
        return events.getLast().time().isBefore(time);
    }

    boolean needsMore() {
        return events.size() < DEFAULT_READ_AHEAD;
    }

    boolean isFull() {
        return events.size() >= MAX_READ_AHEAD;
    }

    /**
     * Returns whether the event at the given position can stop waiting for a dependency in this buffer's topic. It can
     * stop once this topic has been read far enough. That point is the topic's end at the time when the waiting event
     * was read.
     */
    boolean isSettledFor(EventPosition position) {
        return position.offset() < settled[LifecycleTopics.index(position.topic())];
    }

    /**
     * Stops events from waiting for dependencies in this buffer's topic. It applies to the events before the given
     * offsets, one offset per topic. Every record that they could depend on has been read.
     */
    void settle(long[] read) {
        Arrays.setAll(settled, topic -> Math.max(settled[topic], read[topic]));
    }

    /**
     * Makes events wait for their dependencies again after a Kafka log truncation, which reverses {@link #settle}. It
     * applies to the given topic from the given offset on, because new events will reuse those offsets.
     */
    void unsettle(Topic topic, long from) {
        settled[LifecycleTopics.index(topic)] = Math.min(settled[LifecycleTopics.index(topic)], from);
    }
}
