package health.countersign.notification.story;

import health.countersign.notification.event.Fact;
import health.countersign.notification.event.Flow;
import health.countersign.notification.event.Place;
import health.countersign.platform.log.Topic;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What was read of one topic of a lane and is not told yet, and what is known of the rest of that topic. */
final class Backlog {
    /** So many facts are read ahead while nobody looks for a later one. */
    private static final int USUAL = 200;

    /** So many are read ahead in search of one. */
    static final int MOST = 2_000;

    private final Deque<Fact> facts = new ArrayDeque<>();
    private final Map<Need, Integer> met = new HashMap<>();

    /** What facts before these offsets, by topic of the flow, need from this topic has been read, or is not there. */
    private final long[] settled = new long[Flow.TOPICS.size()];

    private long next;
    private Instant readUntil = Instant.EPOCH;

    /** @param from offset of the first record that will be read */
    Backlog(long from) {
        this.next = from;
    }

    /** Takes the facts of the next records; {@code after} is the offset after them. */
    void add(List<Fact> more, long after) {
        for (Fact fact : more) {
            facts.add(fact);
            Need.metBy(fact).ifPresent(need -> met.merge(need, 1, Integer::sum));
            readUntil = fact.time();
        }
        next = after;
    }

    Optional<Fact> head() {
        return Optional.ofNullable(facts.peek());
    }

    Fact take() {
        return forget(facts.remove());
    }

    /** The log has lost the topic from here on, and gives the same offsets again. */
    void lose(long from) {
        while (!facts.isEmpty() && facts.getLast().place().offset() >= from) {
            forget(facts.removeLast());
        }
        next = Math.min(next, from);
    }

    private Fact forget(Fact fact) {
        Need.metBy(fact).ifPresent(need -> met.compute(need, (key, count) -> count == 1 ? null : count - 1));
        return fact;
    }

    boolean meets(Need need) {
        return met.containsKey(need);
    }

    /** The offset after what was read. */
    long next() {
        return next;
    }

    /** The offset after what was told. */
    long frontier() {
        return head().map(fact -> fact.place().offset()).orElse(next);
    }

    /** Everything that the log took before this time has been read. */
    Instant readUntil() {
        return readUntil;
    }

    void readUntil(Instant time) {
        readUntil = time.isAfter(readUntil) ? time : readUntil;
    }

    boolean endsBefore(Instant time) {
        return facts.getLast().time().isBefore(time);
    }

    boolean isShort() {
        return facts.size() < USUAL;
    }

    boolean isFull() {
        return facts.size() >= MOST;
    }

    /** Whether everything is read that this topic held when the fact at this place was. */
    boolean isSettledFor(Place place) {
        return place.offset() < settled[Flow.index(place.topic())];
    }

    /** Everything is read that this topic held when the topics of the flow had been read up to these offsets. */
    void settle(long[] read) {
        Arrays.setAll(settled, topic -> Math.max(settled[topic], read[topic]));
    }

    /** Other facts will have the places of that topic from here on. */
    void unsettle(Topic topic, long from) {
        settled[Flow.index(topic)] = Math.min(settled[Flow.index(topic)], from);
    }
}
