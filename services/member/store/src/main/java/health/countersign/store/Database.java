package health.countersign.store;

import health.countersign.store.audit.MissingAuditLogCheck;
import health.countersign.store.engine.DatabaseDialect;
import health.countersign.store.engine.GroupCommitWriter;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.engine.PostgresEngine;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.SqliteEngine;
import health.countersign.store.engine.StoreException;
import health.countersign.store.engine.StoreMetadata;
import health.countersign.store.engine.StoreUnavailableException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** An organization's database. Except for {@link #write}, its methods must not be called on an event loop. */
public final class Database implements AutoCloseable {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    private static final int WRITE_CHECK_BYTES = 256 * 1024;

    private final DatabaseDialect engine;
    private final GroupCommitWriter writer;
    private final String generation;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile FailedConnection lastFailedConnection;

    private Database(DatabaseDialect engine, GroupCommitWriter writer, String generation) {
        this.engine = engine;
        this.writer = writer;
        this.generation = generation;
    }

    /**
     * Calls {@link #open(ReadModelDatabaseSettings, Duration)} with a timeout of 30 seconds, which matches the default
     * request timeout of the APIs.
     */
    public static Database open(ReadModelDatabaseSettings settings) throws IOException, SQLException {
        return open(settings, DEFAULT_TIMEOUT);
    }

    /**
     * Opens the database, creates it if it does not exist, and migrates its tables.
     *
     * @param timeout how long callers wait for a result. The database's lock timeout is limited to half of this, so
     *     that a caller receives the lock error before it gives up.
     */
    public static Database open(ReadModelDatabaseSettings settings, Duration timeout) throws IOException, SQLException {
        return open(settings, timeout, KeyCipher.NONE);
    }

    /**
     * Opens a database whose secret keys are encrypted with the given cipher. Any plain keys are encrypted first, and
     * their old values are scrubbed.
     *
     * @throws StoreException if the database needs another data key
     */
    public static Database open(ReadModelDatabaseSettings settings, Duration timeout, KeyCipher keyCipher)
            throws IOException, SQLException {
        Duration lockTimeout = timeout.dividedBy(2);
        MissingAuditLogCheck.StoreState storeState = MissingAuditLogCheck.inspect(settings, lockTimeout);
        DatabaseDialect engine = settings.sqlite().isPresent()
                ? SqliteEngine.open(settings.sqlite().get(), lockTimeout, keyCipher)
                : PostgresEngine.open(settings.postgres().orElseThrow(), lockTimeout, keyCipher);
        try {
            String generation = new StoreUpgrader(engine).run(storeState, settings.allowsNewAuditLog());
            return new Database(engine, new GroupCommitWriter(engine), generation);
        } catch (IOException | SQLException | RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    /** Encrypts the plain keys in the database of a stopped service, and scrubs their old values. */
    public static void encryptKeys(ReadModelDatabaseSettings settings, KeyCipher keyCipher) throws IOException {
        try {
            open(settings, DEFAULT_TIMEOUT, keyCipher).close();
        } catch (SQLException e) {
            throw new StoreException("cannot open the database: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the random id that this store received when it was created. A store that is rebuilt from scratch gets a
     * new one.
     */
    public String generation() {
        return generation;
    }

    /**
     * Queues a write, which is committed together with other queued writes (group commit). The future completes when
     * the write is durable. If {@code work} fails, only this write is rolled back.
     */
    public <T> CompletableFuture<T> write(Function<SqlSession, T> work) {
        return writer.submit(work);
    }

    /**
     * Runs a low-priority write, with the same guarantees as {@link #write}. The write is delayed briefly, so that it
     * can share a transaction with the next regular write.
     */
    public <T> CompletableFuture<T> writeInBackground(Function<SqlSession, T> work) {
        return writer.submitBackground(work);
    }

    /**
     * Removes the leftover bytes of deleted rows from the store's files. Writes are paused until the future completes.
     */
    public CompletableFuture<Void> scrub() {
        return writer.scrub();
    }

    /**
     * Checks whether the database accepts writes, and fails the future if it does not. If the most recent write
     * succeeded, the check passes immediately. Otherwise it attempts a test write.
     */
    public CompletableFuture<Void> checkWritable() {
        return writer.isFailing()
                ? write(session -> {
                    // The row needs new pages, because a write that changes none succeeds even on a full disk.
                    StoreMetadata metadata = new StoreMetadata(session);
                    metadata.put("write check", "x".repeat(WRITE_CHECK_BYTES));
                    metadata.remove("write check");
                    return null;
                })
                : CompletableFuture.completedFuture(null);
    }

    /** Reads a consistent snapshot that includes all earlier writes. Blocks. */
    public <T> T read(Function<SqlSession, T> work) {
        return read(System.nanoTime(), work);
    }

    /**
     * Runs a read that has waited in a queue. It fails at once if another read has meanwhile waited for a connection in
     * vain. During an outage, the connection timeouts of all queued reads would otherwise add up.
     *
     * @param queuedNanos the value of {@link System#nanoTime} when the read was queued
     */
    public <T> T read(long queuedNanos, Function<SqlSession, T> work) {
        SqlSession session = connect(queuedNanos);
        try {
            return session.inSnapshot(work);
        } finally {
            engine.release(session);
        }
    }

    private SqlSession connect(long queuedNanos) {
        FailedConnection failed = lastFailedConnection;
        if (failed != null && failed.startNanos() - queuedNanos > 0) {
            throw failed.cause();
        }
        long startNanos = System.nanoTime();
        try {
            return engine.reader();
        } catch (StoreUnavailableException unavailable) {
            lastFailedConnection = new FailedConnection(startNanos, unavailable);
            throw unavailable;
        }
    }

    private record FailedConnection(long startNanos, StoreUnavailableException cause) {}

    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        engine.abortWaits();
        writer.close();
        engine.close();
    }
}
