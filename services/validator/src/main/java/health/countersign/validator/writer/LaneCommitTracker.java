package health.countersign.validator.writer;

import health.countersign.domain.Event;
import health.countersign.domain.Event.BatchCommitted;
import health.countersign.domain.LaneState;
import health.countersign.ledger.Transaction;
import health.countersign.platform.log.OffsetRange;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Verifies the committed transactions of one lane and tracks which of them have been reported to Kafka. Callers can
 * wait for the lane to reach a position. Confined to one Vert.x context, except that verification runs on worker
 * threads, one transaction at a time.
 */
final class LaneCommitTracker {
    /**
     * The number of published commit events that are kept in memory for republishing after a Kafka log truncation. It
     * exceeds the number of events that one lane can lose in a truncation.
     */
    private static final int RETAINED_EVENTS = 1_000;

    private final Vertx vertx;
    private final VerifiedLane verifiedLane;
    private final Map<String, BatchCommitted> reported = new HashMap<>();
    /**
     * The events that report commits to Kafka. The key is a transaction's position in the lane. The value is the events
     * for that transaction. The map holds both unpublished and recently published events.
     */
    private final NavigableMap<Long, List<Event>> events = new TreeMap<>();

    private final NavigableMap<Long, List<Promise<Void>>> waiting = new TreeMap<>();
    /** For each position in the lane, the Kafka offset of the event that reported its commit. */
    private final NavigableMap<Long, Long> offsets = new TreeMap<>();

    private final String head;
    private boolean sameLog;
    private long seq;
    private long reportedUpTo;
    private long settled;
    private int size;

    LaneCommitTracker(Vertx vertx, VerifiedLane verifiedLane) {
        this.vertx = vertx;
        this.verifiedLane = verifiedLane;
        this.head = verifiedLane.snapshot().head();
        this.seq = verifiedLane.snapshot().seq();
        this.reportedUpTo = seq;
        this.settled = seq;
    }

    /** Returns the lane state as far as it is verified. Safe to call from any thread. */
    LaneState state() {
        return verifiedLane.verifiedState();
    }

    /**
     * Returns the id of the newest transaction in the lane's snapshot at startup. Reading from the ledger resumes after
     * that transaction.
     */
    String head() {
        return head;
    }

    /**
     * Returns the offset at which to resume reading the lane's partition of the {@code outcomes} topic, given the
     * partition's offset range.
     */
    long startOffset(OffsetRange outcomes) {
        long last = verifiedLane.snapshot().reportedOffset();
        sameLog = seq == 0 || (last < outcomes.oldest() && outcomes.oldest() > 0);
        return last <= outcomes.end() ? Math.max(last, outcomes.oldest()) : outcomes.oldest();
    }

    /**
     * Returns false if the {@code outcomes} topic has been recreated since the lane's snapshot was saved to disk. All
     * commits must then be reported again. The check looks for the event that reported the newest commit in the
     * snapshot. The topic counts as unchanged if that event is still there or was deleted by normal retention.
     */
    boolean isSameLog() {
        return sameLog;
    }

    /** Records that Kafka contains this commit event at this offset. */
    void onReported(BatchCommitted committed, long offset) {
        long at = committed.position().seq();
        sameLog |= committed.position().transaction().equals(head);
        if (at > seq) {
            reported.put(committed.position().transaction(), committed);
        }
        offsets.putIfAbsent(at, offset);
        reportedUpTo = Math.max(reportedUpTo, at);
    }

    /** Records that the event log has lost its records from this offset on. */
    void onTruncated(long from) {
        offsets.values().removeIf(offset -> offset >= from);
        reportedUpTo = Math.min(reportedUpTo, offsets.isEmpty() ? settled : offsets.lastKey());
    }

    /**
     * Frees the commit events that were published so long ago that a Kafka log truncation can no longer lose them. They
     * will never have to be republished. Returns the lane position up to which events have been freed.
     */
    private long settle() {
        while (size > RETAINED_EVENTS && events.firstKey() <= reportedUpTo) {
            Map.Entry<Long, List<Event>> oldest = events.pollFirstEntry();
            settled = oldest.getKey();
            size -= oldest.getValue().size();
        }
        offsets.headMap(settled).clear();
        return settled;
    }

    /** Verifies the next committed transaction of the lane and queues its outcome events. */
    Future<Void> committed(Transaction tx, long height) {
        BatchCommitted outcome = reported.remove(tx.id());
        long position = size > 2 * RETAINED_EVENTS ? settle() : settled;
        long offset = offsets.getOrDefault(position, LaneSnapshot.NO_OFFSET);
        Future<List<Event>> outcomeEvents = vertx.executeBlocking(
                () -> {
                    verifiedLane.persistUpTo(position, offset);
                    // If a commit event in Kafka already lists the transaction's valid changes, use that list and skip
                    // verification. Do not rely on an empty list. It means that the transaction starts an epoch, or
                    // that the validator that published the event could not read the batch.
                    return outcome == null || outcome.changes().isEmpty()
                            ? verifiedLane.verifyAndApply(tx, height)
                            : verifiedLane.replay(tx, outcome);
                },
                false);
        return outcomeEvents.map(verified -> {
            seq++;
            events.put(seq, verified);
            size += verified.size();
            List<Promise<Void>> settled = new ArrayList<>();
            NavigableMap<Long, List<Promise<Void>>> reached = waiting.headMap(seq, true);
            reached.values().forEach(settled::addAll);
            reached.clear();
            settled.forEach(Promise::tryComplete);
            return null;
        });
    }

    /**
     * Returns how many transactions of the lane have been read from the ledger, not counting the lane's first (genesis)
     * transaction.
     */
    long seq() {
        return seq;
    }

    /** Returns a future that succeeds when the ledger holds a transaction at this position of the lane. */
    Future<Void> reached(long position) {
        if (seq >= position) {
            return Future.succeededFuture();
        }
        Promise<Void> promise = Promise.promise();
        waiting.computeIfAbsent(position, key -> new ArrayList<>()).add(promise);
        return promise.future();
    }

    /** Returns the events that have not been reported to the event log yet, oldest first. */
    List<List<Event>> unreported() {
        return List.copyOf(events.tailMap(reportedUpTo, false).values());
    }
}
