package health.countersign.store.engine;

import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.platform.operations.WorkCounter;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteOpenMode;

/**
 * A store in a SQLite file in write-ahead log (WAL) mode, with the access audit log in a second file. The sessions and
 * their prepared statements are kept open for reuse.
 */
public final class SqliteEngine implements DatabaseDialect {
    private static final int READERS = 4;
    private static final int CACHE_KIB = 16 * 1024;
    private static final int CHECKPOINT_PAGES = 8_000;
    /** A statement that changes nothing, but locks the read model. Writers to the audit log take this lock too. */
    private static final String ACQUIRE_LOCK = "DELETE FROM meta WHERE name IS NULL";

    private final SQLiteDataSource source;
    private final SqliteFileRewriter auditLogRewriter;
    private final Path file;
    private final SqlSession writer;

    /** The last connection to be released is used next, because it has the prepared statements and the cached pages. */
    private final BlockingDeque<SqlSession> idle = new LinkedBlockingDeque<>(READERS);

    private SqliteEngine(
            SQLiteDataSource source,
            SqliteFileRewriter auditLogRewriter,
            Path file,
            SqlSession writer,
            List<SqlSession> readers) {
        this.source = source;
        this.auditLogRewriter = auditLogRewriter;
        this.file = file;
        this.writer = writer;
        this.idle.addAll(readers);
    }

    public static SqliteEngine open(ReadModelDatabaseSettings.File settings, Duration lockTimeout, KeyCipher keyCipher)
            throws IOException, SQLException {
        Path file = settings.file();
        OwnerOnlyFileWriter.createDirectory(file.toAbsolutePath().getParent());
        Path auditFile = settings.auditLogFile();
        OwnerOnlyFileWriter.createFile(file);
        OwnerOnlyFileWriter.createFile(auditFile);
        SQLiteDataSource auditLog = source(auditFile, settings.durability(), lockTimeout);
        SqliteMigrator.migrate(file, StorePart.AUDIT_LOG, auditLog);
        SQLiteDataSource source = source(file, settings.durability(), lockTimeout);
        SqliteMigrator.initialize(file, source);
        List<SqlSession> readers = new ArrayList<>();
        for (int i = 0; i < READERS; i++) {
            readers.add(new SqlSession(
                    connection(source, auditFile, settings.durability(), "query_only = true"), keyCipher));
        }
        SqlSession writer = new SqlSession(writer(auditLog, settings), keyCipher);
        return new SqliteEngine(source, new SqliteFileRewriter(auditLog, auditFile), file, writer, readers);
    }

    @Override
    public void migrate() throws IOException {
        if (hasTables()) {
            // The journal's writes expect the schema as it was before the migration.
            new LegacyWriteJournal(file.resolveSibling(file.getFileName() + "-latest")).recover(this);
        }
        SqliteMigrator.migrate(file, StorePart.READ_MODEL, source);
    }

    private boolean hasTables() {
        SqlSession session = reader();
        try {
            return session.hasTable("meta");
        } finally {
            release(session);
        }
    }

    @Override
    public SqlSession writer() {
        return writer;
    }

    @Override
    public SqlSession reader() {
        try {
            return idle.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted while waiting for a database connection", e);
        }
    }

    @Override
    public void release(SqlSession session) {
        if (session != writer) {
            idle.addFirst(session);
        }
    }

    @Override
    public void begin(SqlSession session) {
        WorkCounter.DATABASE_TRANSACTIONS.increment();
        session.control("BEGIN");
        session.control(ACQUIRE_LOCK);
    }

    @Override
    public void commit(SqlSession session, Runnable onUnknown) {
        session.control("COMMIT");
        WorkCounter.DATABASE_SYNCS.increment();
    }

    @Override
    public void rollback(SqlSession session) {
        try {
            session.control("ROLLBACK");
        } catch (StoreException alreadyRolledBack) {
            // An earlier failure has already aborted the transaction.
        }
    }

    /**
     * Rewrites the SQLite files to purge deleted data. Without the rewrite, the deleted bytes would remain in free
     * pages, in unused parts of other pages and in the write-ahead log.
     */
    @Override
    public void scrub() {
        try {
            new SqliteFileRewriter(source, file).rewrite();
            auditLogRewriter.rewrite();
        } catch (SQLException | IOException | StoreException e) {
            throw new StoreUnavailableException("cannot rewrite the SQLite files to purge erased data", e);
        }
    }

    @Override
    public void abortWaits() {
        // Nothing to abort: SQLite has no server connection on which a call could be waiting.
    }

    @Override
    public void close() {
        writer.close();
        for (int i = 0; i < READERS; i++) {
            reader().close();
        }
    }

    private static SQLiteDataSource source(Path file, Durability durability, Duration lockTimeout) {
        SQLiteConfig config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(synchronous(durability));
        config.setBusyTimeout(Math.toIntExact(lockTimeout.toMillis()));
        config.setCacheSize(-CACHE_KIB);
        config.setPragma(SQLiteConfig.Pragma.TEMP_STORE, "memory");
        // Generated keys are never used, and fetching them costs an extra statement for each write.
        config.setGetGeneratedKeys(false);
        // Only one thread at a time uses a connection, so SQLite need not lock it for each call.
        config.setOpenMode(SQLiteOpenMode.NOMUTEX);
        SQLiteDataSource source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + file);
        return source;
    }

    private static SQLiteConfig.SynchronousMode synchronous(Durability durability) {
        return durability == Durability.FULL ? SQLiteConfig.SynchronousMode.FULL : SQLiteConfig.SynchronousMode.NORMAL;
    }

    /**
     * Opens one write connection for both SQLite files: the audit log and the read model (the database of cards). The
     * audit log is the main database, and the read model is attached to it.
     *
     * <p>SQLite commits the two files separately, the audit log first. If only the second commit fails, the write is
     * reported as failed and the read model is unchanged. At worst, the audit log then records an access that did not
     * happen.
     */
    private static Connection writer(SQLiteDataSource auditLog, ReadModelDatabaseSettings.File settings)
            throws SQLException {
        return connection(
                auditLog,
                settings.file(),
                settings.durability(),
                "other.cache_size = -" + CACHE_KIB,
                "wal_autocheckpoint = " + CHECKPOINT_PAGES);
    }

    private static Connection connection(SQLiteDataSource source, Path other, Durability durability, String... pragmas)
            throws SQLException {
        Connection connection = source.getConnection();
        try (PreparedStatement attach = connection.prepareStatement("ATTACH DATABASE ? AS other")) {
            attach.setString(1, other.toString());
            attach.execute();
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute("PRAGMA other.synchronous = " + synchronous(durability));
            for (String pragma : pragmas) {
                statement.execute("PRAGMA " + pragma);
            }
        }
        return connection;
    }
}
