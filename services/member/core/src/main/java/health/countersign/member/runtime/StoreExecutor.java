package health.countersign.member.runtime;

import health.countersign.domain.CardId;
import health.countersign.domain.SiteId;
import health.countersign.member.runtime.MeteredRead.Completed;
import health.countersign.member.runtime.MeteredRead.Deferred;
import health.countersign.member.runtime.MeteredRead.Outcome;
import health.countersign.platform.http.Cancellation;
import health.countersign.store.Database;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs database access and computations on background threads, so that they do not block the organization's event loop.
 * Writes are applied in the order of the calls.
 */
public final class StoreExecutor {
    private static final int THREADS = 4;

    private final Context context;
    private final WorkerExecutor workers;
    private final Database database;
    private final LargeCardQueue largeCards;
    private final Optional<SiteId> site;

    /** Creates an executor whose futures all complete on the caller's Vert.x context. */
    public StoreExecutor(Vertx vertx, String name, Database database) {
        this.context = vertx.getOrCreateContext();
        this.workers = vertx.createSharedWorkerExecutor(name, THREADS);
        this.database = database;
        this.largeCards = new LargeCardQueue(LargeCardQueue.MAX_WAIT);
        this.site = Optional.empty();
    }

    private StoreExecutor(StoreExecutor shared, Optional<SiteId> site) {
        this.context = shared.context;
        this.workers = shared.workers;
        this.database = shared.database;
        this.largeCards = shared.largeCards;
        this.site = site;
    }

    /** Returns an executor on the same threads whose queries see only a site's rows, or all rows if it is empty. */
    public StoreExecutor forSite(Optional<SiteId> reader) {
        return new StoreExecutor(this, reader);
    }

    private <T> Function<SqlSession, T> filtered(Function<SqlSession, T> work) {
        return site.isEmpty() ? work : session -> session.asSite(site, work);
    }

    /** Runs a computation on a worker thread, in parallel with other work. */
    public <T> Future<T> compute(Callable<T> work) {
        return inListenerOrder(workers.executeBlocking(work, false));
    }

    /** Reads the store on a worker thread. */
    public <T> Future<T> read(Function<SqlSession, T> work) {
        long queuedNanos = System.nanoTime();
        return compute(() -> database.read(queuedNanos, filtered(work)));
    }

    /**
     * Reads the store for a request, on a worker thread. If the work turns out to read much of a large card while
     * another read does too, it is stopped, and repeated when its turn has come. So it must have no side effects.
     *
     * <p>Fails with 503 if the read is cancelled before it starts or during its work on a large card. Fails with 503
     * {@code card-busy} if it exceeds the limits of the {@link LargeCardQueue}.
     */
    public <T> Future<T> read(Cancellation cancellation, Function<SqlSession, T> work) {
        return readMetered(cancellation, work, /* mayRefuse= */ true);
    }

    /**
     * Works like {@link #read(Cancellation, Function)}, but waits for its turn without a limit. Use it for background
     * jobs, and to continue a response that has begun.
     */
    public <T> Future<T> readWithoutRefusal(Cancellation cancellation, Function<SqlSession, T> work) {
        return readMetered(cancellation, work, /* mayRefuse= */ false);
    }

    private <T> Future<T> readMetered(Cancellation cancellation, Function<SqlSession, T> work, boolean mayRefuse) {
        return attempt(cancellation, work, /* hasTurn= */ false).compose(outcome -> switch (outcome) {
            case Completed<T>(T result) -> Future.succeededFuture(result);
            case Deferred<T>(CardId card, boolean isReadable) -> {
                // A refusal would tell a caller who may not read the card that it is large.
                CompletableFuture<Void> turn = mayRefuse && isReadable
                        ? largeCards.acquireOrRefuse(card, cancellation)
                        : largeCards.acquire(card, cancellation);
                yield Future.fromCompletionStage(turn, context.owner().getOrCreateContext())
                        .compose(v -> attempt(cancellation, work, /* hasTurn= */ true))
                        .map(repeated -> ((Completed<T>) repeated).result());
            }
        });
    }

    private <T> Future<Outcome<T>> attempt(Cancellation cancellation, Function<SqlSession, T> work, boolean hasTurn) {
        MeteredRead attempt = new MeteredRead(largeCards, cancellation, hasTurn);
        return read(session -> attempt.run(session, work)).andThen(ended -> attempt.finish());
    }

    /** Runs a read-only task against the store on a worker thread. The task returns no result. */
    public Future<Void> check(Consumer<SqlSession> work) {
        return read(withoutResult(work));
    }

    /** Writes to the store. The future succeeds when the write is durable. */
    public <T> Future<T> write(Function<SqlSession, T> work) {
        return onContext(database.write(filtered(work)));
    }

    /** Writes to the store without returning a result. The future succeeds when the write is durable. */
    public Future<Void> update(Consumer<SqlSession> work) {
        return write(withoutResult(work));
    }

    /**
     * Writes to the store when latency does not matter. It is cheaper than {@link #write}, but may take about 250 ms
     * longer.
     */
    public <T> Future<T> writeDeferred(Function<SqlSession, T> work) {
        return onContext(database.writeInBackground(filtered(work)));
    }

    public Future<Void> updateDeferred(Consumer<SqlSession> work) {
        return writeDeferred(withoutResult(work));
    }

    /** Returns a future that succeeds when the store's files contain no trace of deleted data. */
    public Future<Void> scrub() {
        return onContext(database.scrub());
    }

    /** Returns a future that succeeds after the given delay. */
    public Future<Void> delay(long millis) {
        return Future.future(promise -> context.owner().setTimer(millis, fired -> promise.complete()));
    }

    /** Runs a task on the organization's event loop. */
    public void run(Runnable work) {
        context.runOnContext(v -> work.run());
    }

    private <T> Future<T> onContext(CompletableFuture<T> result) {
        return inListenerOrder(Future.fromCompletionStage(result, context));
    }

    /**
     * Returns a future that the event loop completes, so that its listeners run in the order in which they were added.
     * If another thread completes a future between two calls, as in {@code future.onSuccess(a).map(b)}, Vert.x queues
     * {@code a} and runs {@code b} at once.
     */
    private static <T> Future<T> inListenerOrder(Future<T> completedElsewhere) {
        return completedElsewhere.map(result -> result);
    }

    private static Function<SqlSession, Void> withoutResult(Consumer<SqlSession> work) {
        return session -> {
            work.accept(session);
            return null;
        };
    }
}
