package health.countersign.validator.writer;

import health.countersign.domain.Event;
import health.countersign.domain.Event.BatchCommitted;
import health.countersign.domain.LaneState;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.ledger.Transaction;
import health.countersign.platform.log.OffsetRange;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Verifies the committed ledger transactions of one lane, and tracks which commits have been announced in Kafka.
 * Callers can wait until the lane has been verified up to a given position.
 *
 * <p>Use this class from one Vert.x context only. It verifies transactions on worker threads, one at a time.
 */
final class LaneCommitTracker {
    private final Vertx vertx;
    private final IncrementalLaneVerifier laneVerifier;
    private final Map<String, BatchCommitted> reported = new HashMap<>();
    private final NavigableMap<Long, List<Promise<Void>>> waiting = new TreeMap<>();
    private final CommitEventOutbox outbox;
    private final LedgerLagDetector lag = new LedgerLagDetector();
    private final String head;
    private boolean sameLog;
    private long seq;
    private long highestReported;

    LaneCommitTracker(Vertx vertx, IncrementalLaneVerifier laneVerifier) {
        this.vertx = vertx;
        this.laneVerifier = laneVerifier;
        this.head = laneVerifier.snapshot().head();
        this.seq = laneVerifier.snapshot().seq();
        this.outbox = new CommitEventOutbox(laneVerifier.snapshot().lane(), seq);
    }

    /** Returns the lane's commit events that may still need to be published. */
    CommitEventOutbox outbox() {
        return outbox;
    }

    /** Returns the lane's state after the last verified transaction. Safe to call from any thread. */
    LaneState state() {
        return laneVerifier.verifiedState();
    }

    /**
     * Returns the id of the newest transaction that the lane's snapshot contained when this process started. Reading
     * from the ledger resumes after that transaction.
     */
    String head() {
        return head;
    }

    /**
     * Returns the offset at which to resume reading the lane's partition of the {@code outcomes} topic.
     *
     * @param outcomes the offsets that the partition currently holds
     */
    long startOffset(OffsetRange outcomes) {
        long last = laneVerifier.snapshot().reportedOffset();
        sameLog = seq == 0 || (last < outcomes.oldest() && outcomes.oldest() > 0);
        return last <= outcomes.end() ? Math.max(last, outcomes.oldest()) : outcomes.oldest();
    }

    /**
     * Returns whether the {@code outcomes} topic is still the one that existed when the lane's snapshot was saved. If
     * the topic has been recreated, all commit events must be published again.
     *
     * <p>The topic counts as the same if it contains the commit event of the snapshot's newest transaction, or if
     * normal retention has deleted that event.
     */
    boolean isSameLog() {
        return sameLog;
    }

    /** Records that this commit event was read from Kafka at this offset. */
    void onReported(BatchCommitted committed, long offset) {
        long at = committed.position().seq();
        sameLog |= committed.position().transaction().equals(head);
        highestReported = Math.max(highestReported, at);
        if (at > seq) {
            reported.put(committed.position().transaction(), committed);
        }
        outbox.onRead(at, offset);
    }

    /** Returns the id of the lane's next transaction, if Kafka reports its commit before the ledger does. */
    Optional<String> nextReported() {
        return reported.values().stream()
                .map(BatchCommitted::position)
                .filter(position -> position.seq() == seq + 1)
                .map(LedgerTransactionPosition::transaction)
                .findFirst();
    }

    /** Returns whether the lane's commits are read from the ledger more than {@code limit} after Kafka reports them. */
    boolean isBehindKafka(Instant now, Duration limit) {
        return lag.isBehind(seq, highestReported, now, limit);
    }

    /** Verifies the next committed transaction of the lane and queues its outcome events. */
    Future<Void> committed(Transaction tx, long height) {
        BatchCommitted outcome = reported.remove(tx.id());
        long position = outbox.evict();
        long offset = outbox.offsetOf(position);
        Future<List<Event>> outcomeEvents = vertx.executeBlocking(
                () -> {
                    laneVerifier.persistUpTo(position, offset);
                    // If a commit event in Kafka already lists the transaction's valid changes, trust that list and
                    // skip verification. Do not trust an empty list, because it has two possible meanings: the
                    // transaction updates the consortium document, or the event's publisher could not read the batch.
                    return outcome == null || outcome.changes().isEmpty()
                            ? laneVerifier.verifyAndApply(tx, height)
                            : laneVerifier.replay(tx, outcome);
                },
                false);
        return outcomeEvents.map(verified -> {
            seq++;
            outbox.add(seq, verified);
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

    /**
     * Returns a future that succeeds once the lane's transaction with the given sequence number has been read from the
     * ledger.
     */
    Future<Void> reached(long position) {
        if (seq >= position) {
            return Future.succeededFuture();
        }
        Promise<Void> promise = Promise.promise();
        waiting.computeIfAbsent(position, key -> new ArrayList<>()).add(promise);
        return promise.future();
    }
}
