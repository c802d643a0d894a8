package health.countersign.gateway.delivery;

import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the next message to deliver. Each format has one queue for first attempts and one for retries, and the queues
 * take turns. A backlog of new messages therefore cannot starve the retries, and messages that keep waiting cannot
 * starve new ones. Not thread-safe.
 */
final class DeliveryRotation {
    private record Queue(String format, MessageState state) {
        static Queue of(JournalEntry message) {
            return new Queue(message.format(), message.state());
        }
    }

    private final Map<Queue, Long> lastTurns = new HashMap<>();
    private long turns;

    /** Returns the first candidate of the queue that has waited longest for its turn, and counts that turn. */
    Optional<JournalEntry> next(List<JournalEntry> candidates) {
        Optional<JournalEntry> next = candidates.stream()
                .sorted(Comparator.comparingLong(message -> lastTurns.getOrDefault(Queue.of(message), 0L)))
                .findFirst();
        if (next.isPresent()) {
            turns++;
            lastTurns.put(Queue.of(next.get()), turns);
        }
        return next;
    }
}
