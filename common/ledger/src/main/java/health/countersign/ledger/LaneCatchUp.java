package health.countersign.ledger;

import health.countersign.domain.Backoff;
import health.countersign.ledger.LaneFollower.Lane;
import health.countersign.ledger.LedgerException.LedgerUnavailable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the transactions of one lane, from the last delivered one up to the head. All work runs on one Vert.x
 * context.
 */
final class LaneCatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(LaneCatchUp.class);

    /** The maximum number of transactions held in memory. A longer gap is read block by block. */
    private static final int MAX_LINKS = 64;

    /**
     * Limits the polling backoff. Polling is expensive, because a node searches all its data for the lane's head and
     * returns the whole batch.
     */
    private static final Backoff POLL_TICKS = Backoff.doubling(1, 8);

    private static final int TICKS_AFTER_HINT = 4;

    private static final Backoff RETRY_MILLIS = Backoff.doubling(100, 5_000);

    private final Vertx vertx;
    private final Context context;
    private final Ledger ledger;
    private final Lane lane;
    private final Deque<String> recentIds = new ArrayDeque<>();
    private final Promise<Void> caughtUp = Promise.promise();
    private Optional<String> delivered;
    private Optional<Ledger.Committed> hint = Optional.empty();
    private boolean walking;
    private boolean pollRequested;
    private boolean closed;
    private int failures;
    private int ticksBetweenPolls = 1;
    private int ticksUntilPoll = 1;

    LaneCatchUp(Vertx vertx, Context context, Ledger ledger, Lane lane) {
        this.vertx = vertx;
        this.context = context;
        this.ledger = ledger;
        this.lane = lane;
        this.delivered = lane.after();
    }

    void close() {
        closed = true;
        caughtUp.tryFail("stopped following the lane before catching up");
    }

    /**
     * Returns a future that succeeds once the lane has been delivered up to a head that a node reported after startup.
     */
    Future<Void> caughtUp() {
        return caughtUp.future();
    }

    void onHint(Ledger.Committed committed) {
        hint = Optional.of(committed);
        poll();
    }

    /** Polls when no hint has arrived for some time. The interval starts short and grows exponentially. */
    void tick() {
        ticksUntilPoll--;
        if (ticksUntilPoll == 0) {
            ticksBetweenPolls = (int) POLL_TICKS.next(ticksBetweenPolls);
            ticksUntilPoll = ticksBetweenPolls;
            poll();
        }
    }

    void poll() {
        if (closed) {
            return;
        }
        pollRequested = walking;
        if (!walking) {
            walking = true;
            onContext(walk()).onComplete(end -> {
                walking = false;
                if (end.failed()) {
                    retry(end.cause());
                } else {
                    failures = 0;
                    caughtUp.tryComplete();
                    pollAgainIfNeeded();
                }
            });
        }
    }

    private void pollAgainIfNeeded() {
        if (pollRequested || hint.isPresent()) {
            context.runOnContext(now -> poll());
        }
    }

    private void retry(Throwable cause) {
        long pause = RETRY_MILLIS.delay(failures);
        failures++;
        if (cause instanceof UnsupportedTransactionException unsupported && unsupported.isEarly()) {
            LOG.debug("Lane {} is waiting for lane 0 to enter a new epoch", lane.id());
        } else {
            LOG.warn("Failed to read lane {}; retrying in {} ms: {}", lane.id(), pause, cause.toString());
        }
        vertx.setTimer(pause, timer -> poll());
    }

    private Future<Void> walk() {
        Optional<Ledger.Committed> hinted = hint;
        hint = Optional.empty();
        if (hinted.isPresent() && isDelivered(hinted.get().transactionId())) {
            return Future.succeededFuture();
        }
        return onContext(target(hinted))
                .compose(target -> target.isEmpty() || isDelivered(target.get().id())
                        ? Future.succeededFuture()
                        : walkBack(target.get(), hinted));
    }

    /**
     * Fetches the hinted transaction. Falls back to the head if there is no hint or the queried node does not have the
     * transaction yet.
     */
    private Future<Optional<Transaction>> target(Optional<Ledger.Committed> hinted) {
        return hinted.isEmpty()
                ? ledger.head(lane.id())
                : ledger.find(hinted.get().transactionId())
                        .compose(found -> found.isPresent() ? Future.succeededFuture(found) : ledger.head(lane.id()));
    }

    private Future<Void> walkBack(Transaction target, Optional<Ledger.Committed> hinted) {
        Deque<Transaction> links = new ArrayDeque<>();
        links.push(target);
        return onContext(collectAncestors(links)).compose(complete -> {
            if (!complete) {
                return walkBlocks(target);
            }
            Future<Void> done = Future.succeededFuture();
            for (Transaction link : links) {
                OptionalLong height = hinted.filter(h -> h.transactionId().equals(link.id()))
                        .map(h -> OptionalLong.of(h.height()))
                        .orElse(OptionalLong.empty());
                done = done.compose(before -> deliver(link, height));
            }
            return done;
        });
    }

    /**
     * Prepends ancestors until the chain connects to the last delivered transaction. Yields false if the gap is too
     * long.
     */
    private Future<Boolean> collectAncestors(Deque<Transaction> links) {
        Transaction first = links.element();
        if (isNext(first)) {
            return Future.succeededFuture(true);
        }
        if (links.size() >= MAX_LINKS) {
            return Future.succeededFuture(false);
        }
        if (first.parent().isEmpty()) {
            return Future.failedFuture(new LedgerUnavailable("the ledger node is lagging behind another node", null));
        }
        return onContext(ledger.find(first.parent().get().transactionId())).compose(parent -> {
            if (parent.isEmpty()) {
                return Future.failedFuture(
                        new LedgerUnavailable("the ledger node is missing one of the lane's transactions", null));
            }
            links.push(parent.get());
            return collectAncestors(links);
        });
    }

    private Future<Void> walkBlocks(Transaction target) {
        Future<Long> from = delivered.isEmpty() ? Future.succeededFuture(1L) : height(delivered.get());
        return onContext(from)
                .compose(first -> onContext(height(target.id())).compose(last -> {
                    Promise<Void> done = Promise.promise();
                    walkBlocks(first, last, done);
                    return done.future();
                }));
    }

    /** Completes a single promise instead of chaining futures, because the number of blocks is unbounded. */
    private void walkBlocks(long height, long last, Promise<Void> done) {
        if (height > last || closed) {
            done.complete();
            return;
        }
        onContext(ledger.block(height))
                .compose(block -> deliver(block, height))
                .onSuccess(delivered -> walkBlocks(height + 1, last, done))
                .onFailure(done::fail);
    }

    private Future<Void> deliver(Optional<Ledger.Block> block, long height) {
        Future<Void> done = Future.succeededFuture();
        for (Transaction tx : block.map(Ledger.Block::transactions).orElse(List.of())) {
            done = done.compose(before -> isNext(tx) ? deliver(tx, OptionalLong.of(height)) : Future.succeededFuture());
        }
        return done;
    }

    private Future<Void> deliver(Transaction tx, OptionalLong knownHeight) {
        if (closed) {
            return Future.succeededFuture();
        }
        Future<Long> height =
                knownHeight.isPresent() ? Future.succeededFuture(knownHeight.getAsLong()) : height(tx.id());
        return onContext(height)
                .compose(at -> onContext(lane.handler().handle(tx, at)))
                .onSuccess(handled -> {
                    delivered = Optional.of(tx.id());
                    // This transaction had no hint if polling found it. The next may have none either, so poll again
                    // soon.
                    ticksBetweenPolls = knownHeight.isPresent() ? TICKS_AFTER_HINT : 1;
                    ticksUntilPoll = ticksBetweenPolls;
                    recentIds.add(tx.id());
                    if (recentIds.size() > MAX_LINKS) {
                        recentIds.remove();
                    }
                });
    }

    private Future<Long> height(String id) {
        return ledger.heights(id)
                .compose(heights -> heights.isEmpty()
                        ? Future.failedFuture(new LedgerUnavailable(
                                "the ledger node returned no block for one of the lane's transactions", null))
                        : Future.succeededFuture(heights.get(0)));
    }

    private boolean isDelivered(String id) {
        return recentIds.contains(id) || delivered.filter(id::equals).isPresent();
    }

    private boolean isNext(Transaction tx) {
        return delivered.isEmpty()
                ? tx.id().equals(lane.id())
                : tx.assetId().equals(lane.id())
                        && tx.parent().map(OutputReference::transactionId).equals(delivered);
    }

    /** Returns a future with the same result that completes on this object's context, on a fresh stack. */
    private <T> Future<T> onContext(Future<T> future) {
        Promise<T> promise = Promise.promise();
        future.onComplete(result -> context.runOnContext(now -> promise.handle(result)));
        return promise.future();
    }
}
