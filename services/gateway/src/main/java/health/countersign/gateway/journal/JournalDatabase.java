package health.countersign.gateway.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.commons.io.IOUtils;
import org.sqlite.SQLiteConfig;

/**
 * The SQLite database of the message journal. Only one gateway can open it, but a backup can read it. All methods
 * block, and this class is not thread-safe.
 */
final class JournalDatabase {
    static final String FILE = "journal.db";

    private static final int BUSY_TIMEOUT_MILLIS = 3_000;

    private final Connection connection;
    private final Closeable lock;

    /** Maps a result row to a value. */
    interface RowMapper<T> {
        T read(ResultSet row) throws SQLException;
    }

    private JournalDatabase(Connection connection, Closeable lock) {
        this.connection = connection;
        this.lock = lock;
    }

    private static SQLiteConfig config(SQLiteConfig.JournalMode mode) {
        SQLiteConfig config = new SQLiteConfig();
        config.setJournalMode(mode);
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.setPragma(SQLiteConfig.Pragma.SECURE_DELETE, "true");
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        config.setGetGeneratedKeys(false);
        return config;
    }

    static JournalDatabase open(Path directory) {
        Closeable lock = null;
        try {
            Files.createDirectories(directory);
            lock = JournalLock.acquire(directory.resolve(FILE + ".lock"));
            return new JournalDatabase(
                    config(SQLiteConfig.JournalMode.WAL).createConnection("jdbc:sqlite:" + directory.resolve(FILE)),
                    lock);
        } catch (IOException | SQLException e) {
            IOUtils.closeQuietly(lock, e::addSuppressed);
            throw new JournalException(
                    "cannot open the gateway's message store (journal) in " + directory
                            + "; check whether another gateway is using it. Cause: " + e,
                    e);
        }
    }

    /** Opens a private copy of a journal. Delete the copy after a failure, because it cannot be rolled back. */
    static JournalDatabase openCopy(Path file) {
        try {
            return new JournalDatabase(
                    config(SQLiteConfig.JournalMode.OFF).createConnection("jdbc:sqlite:" + file), () -> {});
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Writes a consistent copy of a journal to an empty file. A gateway may be using the journal. */
    static void copy(Path journal, Path target) {
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        try (Connection source = config.createConnection("jdbc:sqlite:" + journal);
                PreparedStatement vacuum = source.prepareStatement("VACUUM INTO ?")) {
            vacuum.setString(1, target.toString());
            vacuum.execute();
        } catch (SQLException e) {
            throw new JournalException("cannot copy the journal: " + e.getMessage(), e);
        }
    }

    void createTables() {
        try (InputStream schema = JournalDatabase.class.getResourceAsStream("journal.sql");
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(new String(schema.readAllBytes(), UTF_8));
        } catch (IOException | SQLException e) {
            throw failed(e);
        }
    }

    /** Runs the work in a transaction. All of it is on disk when this method returns, and none of it if it throws. */
    <T> T transaction(Supplier<T> work) {
        update("BEGIN");
        try {
            T result = work.get();
            update("COMMIT");
            return result;
        } catch (RuntimeException failure) {
            rollBack(failure);
            throw failure;
        }
    }

    private void rollBack(RuntimeException failure) {
        try {
            update("ROLLBACK");
        } catch (JournalException rolledBackBySqlite) {
            failure.addSuppressed(rolledBackBySqlite);
        }
    }

    void update(String sql, Object... values) {
        try (PreparedStatement statement = prepare(sql, values)) {
            statement.execute();
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    <T> List<T> query(String sql, RowMapper<T> reader, Object... values) {
        try (PreparedStatement statement = prepare(sql, values);
                ResultSet rows = statement.executeQuery()) {
            List<T> all = new ArrayList<>();
            while (rows.next()) {
                all.add(reader.read(rows));
            }
            return all;
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /**
     * Truncates SQLite's write-ahead log, which would otherwise retain data that has been deleted from the database
     * file. Returns false if a backup is reading the log. Waiting for it would delay the senders.
     */
    boolean scrub() {
        update("PRAGMA busy_timeout = 0");
        try {
            return query("PRAGMA wal_checkpoint(TRUNCATE)", row -> row.getInt(1) == 0)
                    .get(0);
        } finally {
            update("PRAGMA busy_timeout = " + BUSY_TIMEOUT_MILLIS);
        }
    }

    void close() {
        try (lock) {
            connection.close();
        } catch (IOException | SQLException e) {
            throw failed(e);
        }
    }

    private PreparedStatement prepare(String sql, Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    private static JournalException failed(Exception cause) {
        return new JournalException("cannot access the journal: " + cause.getMessage(), cause);
    }
}
