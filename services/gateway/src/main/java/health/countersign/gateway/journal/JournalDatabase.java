package health.countersign.gateway.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import org.sqlite.SQLiteConfig;

/**
 * The SQLite database of the message journal. One process locks the database file exclusively. All methods block, and
 * this class is not thread-safe.
 */
final class JournalDatabase {
    private final Connection connection;

    /** Maps a result row to a value. */
    interface RowMapper<T> {
        T read(ResultSet row) throws SQLException;
    }

    private JournalDatabase(Connection connection) {
        this.connection = connection;
    }

    static JournalDatabase open(Path directory) {
        SQLiteConfig config = new SQLiteConfig();
        config.setLockingMode(SQLiteConfig.LockingMode.EXCLUSIVE);
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.setPragma(SQLiteConfig.Pragma.SECURE_DELETE, "true");
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        config.setGetGeneratedKeys(false);
        try {
            Files.createDirectories(directory);
            return new JournalDatabase(config.createConnection("jdbc:sqlite:" + directory.resolve("journal.db")));
        } catch (IOException | SQLException e) {
            throw new JournalException(
                    "cannot open the gateway's message store (journal) in " + directory
                            + "; check whether another gateway is using it. Cause: " + e,
                    e);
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
     * file.
     */
    void scrub() {
        update("PRAGMA wal_checkpoint(TRUNCATE)");
    }

    void close() {
        try {
            connection.close();
        } catch (SQLException e) {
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
