package health.countersign.validator.writer;

import health.countersign.domain.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the events that announce the ledger commits of one lane, and decides which of them to publish next. A commit is
 * identified by the sequence number of its transaction.
 *
 * <p>A commit counts as published only after its record has been read back from Kafka. An acknowledgment is not enough:
 * a power failure can remove an acknowledged record, and a consumer that has not read that far detects no truncation.
 *
 * <p>Not thread-safe.
 */
final class CommitEventOutbox {
    /** The timeout for reading an acknowledged record back from Kafka. After it, the record is published again. */
    static final Duration READ_BACK_TIMEOUT = Duration.ofSeconds(15);

    /** The number of published events that stay in memory. It exceeds what a lane loses in one log truncation. */
    static final int RETAINED_EVENTS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(CommitEventOutbox.class);

    private final NavigableMap<Long, List<Event>> events = new TreeMap<>();

    /** The Kafka offsets of the commits that have been read back. */
    private final NavigableMap<Long, Long> offsets = new TreeMap<>();

    /** The commits that Kafka has acknowledged but that have not been read back, in the order of publication. */
    private final Set<Long> acknowledged = new LinkedHashSet<>();

    private final NavigableSet<Long> unpublished = new TreeSet<>();
    private final int lane;
    private Instant lastAcknowledgment = Instant.MIN;
    private long evictedUpTo;
    private int eventCount;

    /** Creates an outbox for the lane's commits after {@code publishedUpTo}. */
    CommitEventOutbox(int lane, long publishedUpTo) {
        this.lane = lane;
        evictedUpTo = publishedUpTo;
    }

    /** Adds the events of the lane's next commit. */
    void add(long seq, List<Event> commitEvents) {
        events.put(seq, commitEvents);
        eventCount += commitEvents.size();
        // Kafka's retention has deleted the commits that precede the oldest one in the topic.
        boolean isExpired = !offsets.isEmpty() && seq < offsets.firstKey();
        if (!isExpired && !offsets.containsKey(seq)) {
            unpublished.add(seq);
        }
    }

    /** Returns the events of the commit to publish next, if any. */
    Optional<List<Event>> next(Instant now) {
        if (!unpublished.isEmpty()) {
            return Optional.of(events.get(unpublished.first()));
        }
        // Only one record is repeated per timeout, because the cause may be a consumer that is merely slow.
        return now.isAfter(lastAcknowledgment.plus(READ_BACK_TIMEOUT))
                ? acknowledged.stream().findFirst().map(events::get)
                : Optional.empty();
    }

    /** Records that Kafka has acknowledged this process's record for a commit. */
    void onAcknowledged(long seq, Instant now) {
        lastAcknowledgment = now;
        if (events.containsKey(seq) && !offsets.containsKey(seq)) {
            unpublished.remove(seq);
            acknowledged.remove(seq);
            acknowledged.add(seq);
        } else {
            markEarlierRecordsLost(seq);
        }
    }

    /** Records that a commit has been read from Kafka, whichever process published it. */
    void onRead(long seq, long offset) {
        offsets.putIfAbsent(seq, offset);
        unpublished.remove(seq);
        if (acknowledged.contains(seq)) {
            markEarlierRecordsLost(seq);
        }
    }

    /** Kafka keeps the order of records, so the unread records that were acknowledged before this one are lost. */
    private void markEarlierRecordsLost(long seq) {
        Iterator<Long> oldestFirst = acknowledged.iterator();
        while (oldestFirst.hasNext()) {
            long earlier = oldestFirst.next();
            oldestFirst.remove();
            if (earlier == seq) {
                return;
            }
            LOG.atWarn()
                    .addKeyValue("lane", lane)
                    .addKeyValue("seq", earlier)
                    .log("Kafka lost the acknowledged events of a commit; publishing them again");
            unpublished.add(earlier);
        }
    }

    /** Records that Kafka has lost the records from this offset on. */
    void onTruncated(long from) {
        offsets.forEach((seq, offset) -> {
            if (offset >= from && events.containsKey(seq)) {
                unpublished.add(seq);
            }
        });
        offsets.values().removeIf(offset -> offset >= from);
        unpublished.addAll(acknowledged);
        acknowledged.clear();
    }

    /** Removes old published commits from memory, and returns the sequence number up to which they are removed. */
    long evict() {
        if (eventCount <= 2 * RETAINED_EVENTS || offsets.isEmpty()) {
            return evictedUpTo;
        }
        int missing = 0;
        while (eventCount > RETAINED_EVENTS && events.firstKey() <= offsets.lastKey()) {
            evictedUpTo = events.firstKey();
            eventCount -= events.remove(evictedUpTo).size();
            boolean wasUnpublished = unpublished.remove(evictedUpTo);
            if (acknowledged.remove(evictedUpTo) || wasUnpublished) {
                missing++;
            }
        }
        if (missing > 0) {
            LOG.atWarn()
                    .addKeyValue("lane", lane)
                    .addKeyValue("upTo", evictedUpTo)
                    .addKeyValue("commits", missing)
                    .log("Kafka lacks the events of old commits, and this validator will not publish them;"
                            + " the commits remain on the ledger");
        }
        offsets.headMap(evictedUpTo).clear();
        return evictedUpTo;
    }

    /** Returns the Kafka offset of a commit's record, or {@link StoredLaneSnapshot#NO_OFFSET}. */
    long offsetOf(long seq) {
        return offsets.getOrDefault(seq, StoredLaneSnapshot.NO_OFFSET);
    }
}
