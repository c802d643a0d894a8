package health.countersign.member.runtime;

import health.countersign.domain.CardId;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ProblemException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one read at a time work on a large card, which bounds the threads, connections and memory that such work takes.
 * The cards of the waiting reads take turns, so the readers of one card cannot starve those of another. Thread-safe.
 */
final class LargeCardQueue {
    /** The number of reads that may wait for one card before a new request is refused. */
    static final int MAX_WAITING = 16;

    /** The longest wait of a new request. It is shorter than the default request timeout of 30 seconds. */
    static final Duration MAX_WAIT = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(LargeCardQueue.class);

    private final Duration maxWait;
    private final SequencedMap<CardId, Deque<Waiter>> waiting = new LinkedHashMap<>();
    private boolean isTaken;

    private record Waiter(Cancellation cancellation, CompletableFuture<Void> turn) {}

    LargeCardQueue(Duration maxWait) {
        this.maxWait = maxWait;
    }

    /** Takes the turn if it is free. A caller that gets it must call {@link #release}. */
    synchronized boolean tryAcquire() {
        boolean wasFree = !isTaken;
        isTaken = true;
        return wasFree;
    }

    /** Waits for the turn without a limit. If the future succeeds, the caller must call {@link #release}. */
    synchronized CompletableFuture<Void> acquire(CardId card, Cancellation cancellation) {
        if (tryAcquire()) {
            return CompletableFuture.completedFuture(null);
        }
        Waiter waiter = new Waiter(cancellation, new CompletableFuture<>());
        waiting.computeIfAbsent(card, first -> new ArrayDeque<>()).add(waiter);
        return waiter.turn();
    }

    /** Works like {@link #acquire}, but fails with 503 if too many reads wait for the card, or the wait is too long. */
    synchronized CompletableFuture<Void> acquireOrRefuse(CardId card, Cancellation cancellation) {
        if (countWaiting(card) >= MAX_WAITING) {
            logRefusal(card, "too many reads are waiting");
            return CompletableFuture.failedFuture(busy());
        }
        CompletableFuture<Void> turn = acquire(card, cancellation);
        if (!turn.isDone()) {
            CompletableFuture.delayedExecutor(maxWait.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> expire(card, turn));
        }
        return turn;
    }

    private static void expire(CardId card, CompletableFuture<Void> turn) {
        if (turn.completeExceptionally(busy())) {
            logRefusal(card, "the read has waited too long");
        }
    }

    private long countWaiting(CardId card) {
        return waiting.getOrDefault(card, new ArrayDeque<>()).stream()
                .filter(waiter ->
                        !waiter.turn().isDone() && !waiter.cancellation().isCancelled())
                .count();
    }

    /** Passes the turn to the next waiting read. */
    synchronized void release() {
        while (!waiting.isEmpty()) {
            Map.Entry<CardId, Deque<Waiter>> next = waiting.pollFirstEntry();
            Waiter waiter = next.getValue().remove();
            if (!next.getValue().isEmpty()) {
                waiting.putLast(next.getKey(), next.getValue());
            }
            if (waiter.turn().complete(null)) {
                return;
            }
        }
        isTaken = false;
    }

    private static void logRefusal(CardId card, String reason) {
        LOG.atWarn()
                .addKeyValue("card", card.value())
                .addKeyValue("reason", reason)
                .log("refused a read of a large card");
    }

    private static ProblemException busy() {
        return new ProblemException(
                        503,
                        "card-busy",
                        "Card busy",
                        "The request reads a large part of a large card, and too many such requests are in progress."
                                + " Try again later, or request less of the card.")
                .asRetryable();
    }
}
