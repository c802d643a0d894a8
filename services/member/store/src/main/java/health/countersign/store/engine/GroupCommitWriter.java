package health.countersign.store.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store's single writer thread. It runs all queued writes as one group, and notifies the callers when the group is
 * durable.
 */
public final class GroupCommitWriter implements AutoCloseable {
    /**
     * The maximum number of queued writes in one group commit. A larger group would delay its first write for too long.
     */
    private static final int MAX_GROUP_SIZE = 256;

    /**
     * The maximum time for which a low-priority write is held back, so that it can share a database transaction with an
     * urgent write. A change's approvals and seal are thus usually stored together with its commit.
     */
    private static final long BACKGROUND_DELAY_NANOS = 250_000_000;

    /**
     * The minimum interval between group commits. Waiting lets more writes share each commit, which lowers the cost per
     * write.
     */
    private static final long GATHER_NANOS = 10_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(GroupCommitWriter.class);

    /** The state that a write must reach before its caller is notified. */
    private enum CompletionLevel {
        DONE_SOMETIME,
        DURABLE,
        SCRUBBED
    }

    private static final class Work<T> {
        private final Function<SqlSession, T> task;
        private final CompletionLevel level;
        private final CompletableFuture<T> done = new CompletableFuture<>();
        private T result;
        private RuntimeException failure;

        Work(Function<SqlSession, T> task, CompletionLevel level) {
            this.task = task;
            this.level = level;
        }

        boolean isUrgent() {
            return level != CompletionLevel.DONE_SOMETIME;
        }

        /** Runs the task as the only work in its transaction. Returns false if the transaction must be rolled back. */
        boolean runAlone(SqlSession session) {
            try {
                result = task.apply(session);
            } catch (StoreException e) {
                throw e;
            } catch (RuntimeException e) {
                failure = e;
            }
            return failure == null;
        }

        /** Runs the task in the open savepoint, and leaves a new one open. Setting it also sends any queued writes. */
        void run(SqlSession session) {
            try {
                result = task.apply(session);
                session.queueControl("RELEASE work");
                session.control("SAVEPOINT work");
            } catch (RuntimeException e) {
                failure = e;
                rollBackToSavepoint(session, e);
            }
        }

        /**
         * Rolls back to the savepoint after a failed write. Some failures, such as a full disk, abort the whole
         * transaction and thus make this rollback fail too. In that case, this method throws the write's original
         * exception.
         */
        private static void rollBackToSavepoint(SqlSession session, RuntimeException cause) {
            try {
                session.control("ROLLBACK TO work");
            } catch (StoreException ended) {
                if (cause instanceof StoreException) {
                    cause.addSuppressed(ended);
                    throw cause;
                }
                throw ended;
            }
        }

        void complete() {
            if (failure == null) {
                done.complete(result);
            } else {
                done.completeExceptionally(failure);
            }
        }
    }

    private final DatabaseDialect engine;
    private final BlockingQueue<Work<?>> queue = new LinkedBlockingQueue<>();
    private final AtomicInteger urgent = new AtomicInteger();
    private final Thread thread;
    private volatile boolean awaitingUrgent;

    /** Whether the most recent group commit failed. */
    private volatile boolean failing;

    private volatile boolean closed;

    public GroupCommitWriter(DatabaseDialect engine) {
        this.engine = engine;
        this.thread = new Thread(this::runLoop, "store");
        this.thread.start();
    }

    public <T> CompletableFuture<T> submit(Function<SqlSession, T> task) {
        return submit(new Work<>(task, CompletionLevel.DURABLE));
    }

    /** Queues background work, which may be delayed to share a transaction with urgent work. */
    public <T> CompletableFuture<T> submitBackground(Function<SqlSession, T> task) {
        return submit(new Work<>(task, CompletionLevel.DONE_SOMETIME));
    }

    /** Returns a future that completes when the database files contain no leftover bytes of previously deleted rows. */
    public CompletableFuture<Void> scrub() {
        return submit(new Work<>(session -> null, CompletionLevel.SCRUBBED));
    }

    /** Returns whether the most recent group commit failed. */
    public boolean isFailing() {
        return failing;
    }

    private <T> CompletableFuture<T> submit(Work<T> work) {
        if (work.isUrgent()) {
            urgent.incrementAndGet();
        }
        queue.add(work);
        if (work.isUrgent() && awaitingUrgent) {
            LockSupport.unpark(thread);
        }
        if (closed) {
            rejectAsClosed();
        }
        return work.done;
    }

    /** Finishes the work in progress and fails all queued work. */
    @Override
    public void close() {
        closed = true;
        queue.add(new Work<>(s -> null, CompletionLevel.DONE_SOMETIME));
        LockSupport.unpark(thread);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runLoop() {
        List<Work<?>> group = new ArrayList<>();
        long next = System.nanoTime();
        while (!closed) {
            try {
                group.add(queue.take());
            } catch (InterruptedException e) {
                closed = true;
                break;
            }
            awaitUrgentWork();
            gather(next);
            next = System.nanoTime() + GATHER_NANOS;
            queue.drainTo(group, MAX_GROUP_SIZE);
            urgent.addAndGet(-countUrgent(group));
            commit(group);
            group.clear();
        }
        rejectAsClosed();
    }

    private void awaitUrgentWork() {
        long until = System.nanoTime() + BACKGROUND_DELAY_NANOS;
        long left = BACKGROUND_DELAY_NANOS;
        awaitingUrgent = true;
        while (left > 0 && !closed && urgent.get() == 0) {
            LockSupport.parkNanos(this, left);
            left = until - System.nanoTime();
        }
        awaitingUrgent = false;
    }

    private static int countUrgent(List<Work<?>> works) {
        return (int) works.stream().filter(Work::isUrgent).count();
    }

    /**
     * Waits until the given {@link System#nanoTime} value, so that more writes can join the next commit. After an idle
     * period, the given time is already in the past, so the first write is not delayed.
     */
    private void gather(long until) {
        long left = until - System.nanoTime();
        while (left > 0 && !closed && queue.size() < MAX_GROUP_SIZE) {
            LockSupport.parkNanos(this, left);
            left = until - System.nanoTime();
        }
    }

    private void commit(List<Work<?>> group) {
        try {
            SqlSession session = engine.writer();
            try {
                commit(session, group);
            } finally {
                engine.release(session);
            }
        } catch (RuntimeException e) {
            LOG.atWarn()
                    .addKeyValue("why", e.getMessage())
                    .addKeyValue("works", group.size())
                    .log("a database transaction failed");
            failing = true;
            group.forEach(work -> work.done.completeExceptionally(e));
            return;
        }
        failing = false;
        group.stream().filter(work -> work.level != CompletionLevel.SCRUBBED).forEach(Work::complete);
        group.stream().filter(work -> work.level == CompletionLevel.SCRUBBED).forEach(this::scrub);
    }

    private void scrub(Work<?> work) {
        try {
            engine.scrub();
        } catch (RuntimeException e) {
            work.failure = e;
        }
        work.complete();
    }

    private void commit(SqlSession session, List<Work<?>> group) {
        try {
            begin(session);
            if (group.size() > 1) {
                session.control("SAVEPOINT work");
                group.forEach(work -> work.run(session));
                session.queueControl("RELEASE work");
            } else if (!group.get(0).runAlone(session)) {
                engine.rollback(session);
                return;
            }
            persist(session);
        } catch (RuntimeException e) {
            engine.rollback(session);
            throw e;
        }
    }

    /** Commits a group. The fault tests halt the process on entry to this method and on exit from it. */
    private void persist(SqlSession session) {
        engine.commit(session, this::rejectQueued);
    }

    /**
     * Begins the transaction for a group of writes. If the database's write lock cannot be acquired, all queued writes
     * fail immediately. Otherwise, each of them would wait for the same lock in turn and then time out.
     */
    private void begin(SqlSession session) {
        try {
            engine.begin(session);
        } catch (StoreUnavailableException busy) {
            reject(busy);
            throw busy;
        }
    }

    /**
     * Fails all queued writes, so that their callers get an error instead of waiting for an unresponsive database. This
     * method is called while the writer is still trying to find out whether its last commit succeeded.
     */
    private void rejectQueued() {
        reject(new StoreUnavailableException("the database is not responding", null));
    }

    private void rejectAsClosed() {
        reject(new StoreException("the store is closed", null));
    }

    private void reject(StoreException cause) {
        List<Work<?>> rest = new ArrayList<>();
        queue.drainTo(rest);
        urgent.addAndGet(-countUrgent(rest));
        rest.forEach(work -> work.done.completeExceptionally(cause));
    }
}
