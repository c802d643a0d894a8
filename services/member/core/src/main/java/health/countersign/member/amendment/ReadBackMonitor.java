package health.countersign.member.amendment;

import health.countersign.domain.Backoff;
import health.countersign.domain.Event;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Detects events that Kafka has acknowledged but does not deliver. A power failure can remove an acknowledged record,
 * and a consumer that has not read that far detects no truncation. Thread-safe.
 */
final class ReadBackMonitor {
    /** The timeout for reading an event back, in ticks. It grows, because the consumer may merely be slow. */
    private static final Backoff TIMEOUT = Backoff.doubling(6, 720);

    /** The unread events that await an acknowledgment. The consumer can read a record before that arrives. */
    private final Set<Event> sending = new HashSet<>();

    /** The unread events that Kafka has acknowledged, each with the tick of its acknowledgment. */
    private final Map<Event, Long> acknowledged = new HashMap<>();

    private long timeout = TIMEOUT.initial();
    private long now;

    /** Calls {@code append} to publish the events. If it succeeds, the events must be read back within the timeout. */
    <T> Future<T> track(List<Event> events, Supplier<Future<T>> append) {
        synchronized (this) {
            sending.addAll(events);
        }
        return append.get().andThen(result -> onAppendEnded(events, result.succeeded()));
    }

    private synchronized void onAppendEnded(List<Event> events, boolean succeeded) {
        for (Event event : events) {
            if (sending.remove(event) && succeeded) {
                acknowledged.putIfAbsent(event, now);
            }
        }
    }

    /** Records that the events have been read from Kafka, whichever service published them. */
    synchronized void onRead(List<Event> events) {
        for (Event event : events) {
            boolean wasSending = sending.remove(event);
            if (acknowledged.remove(event) != null || wasSending) {
                timeout = TIMEOUT.initial();
            }
        }
    }

    /**
     * Advances the time by one tick.
     *
     * @return true if an event has timed out. The monitor then forgets all acknowledged events, and the caller must
     *     publish them again.
     */
    synchronized boolean tick() {
        now++;
        boolean timedOut = acknowledged.values().stream().anyMatch(since -> now - since >= timeout);
        if (timedOut) {
            acknowledged.clear();
            timeout = TIMEOUT.next(timeout);
        }
        return timedOut;
    }
}
