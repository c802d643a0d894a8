package health.countersign.store.engine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/** Applies the pending migrations to the SQLite files of a store. */
final class SqliteMigrator {
    /**
     * The history of the file that Flyway last validated and migrated. A file with the same history needs neither step,
     * which saves most of the time of opening it in a process that has several stores.
     */
    private static final Map<StorePart, List<String>> CURRENT_HISTORY = new EnumMap<>(StorePart.class);

    /**
     * The statements that recreate the schema and the history of the first new file, for all later ones. This requires
     * that the migrations add no rows to an empty store.
     */
    private static final Map<StorePart, List<String>> CREATION_SCRIPTS = new EnumMap<>(StorePart.class);

    private SqliteMigrator() {}

    /**
     * Opens the read model once under the lock, which switches a new file to WAL mode. If two connections attempt that
     * switch at the same time, SQLite fails one of them without waiting for the busy timeout.
     */
    static void initialize(Path readModel, DataSource source) throws IOException, SQLException {
        underLock(readModel, () -> source.getConnection().close());
    }

    /**
     * Runs migrations under the lock, because Flyway does not lock a SQLite file.
     *
     * @param readModel the read model's file, beside which the lock file for both parts is created
     */
    static void migrate(Path readModel, StorePart part, DataSource source) throws IOException {
        try {
            underLock(readModel, () -> migrate(part, source));
        } catch (SQLException e) {
            throw new StoreException("cannot migrate " + readModel + ": " + e.getMessage(), e);
        }
    }

    /** Runs a step under a lock that also excludes other processes, because replicas can start at the same time. */
    private static synchronized void underLock(Path readModel, Step step) throws IOException, SQLException {
        Path lock = readModel.resolveSibling(readModel.getFileName() + ".migration");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.lock(); // Closing the file channel releases the lock.
            step.run();
        }
    }

    private static void migrate(StorePart part, DataSource source) throws SQLException {
        try (SqlSession session = new SqlSession(source.getConnection())) {
            boolean empty = !session.exists("SELECT 1 FROM sqlite_master");
            if (empty && CREATION_SCRIPTS.containsKey(part)) {
                session.control("BEGIN IMMEDIATE");
                CREATION_SCRIPTS.get(part).forEach(session::update);
                session.control("COMMIT");
            } else if (!readHistory(session).equals(CURRENT_HISTORY.get(part))) {
                // An empty file has no progress to lose, so all of its migrations share one transaction.
                Migrations.run(part.migrations(Migrations.SQLITE, source).group(empty));
                CURRENT_HISTORY.put(part, readHistory(session));
                if (empty) {
                    CREATION_SCRIPTS.put(part, readCreationScript(session));
                }
            }
        }
    }

    private static List<String> readHistory(SqlSession session) {
        return session.hasTable(Migrations.HISTORY)
                ? session.list(
                        "SELECT json_array(version, description, type, checksum, success) FROM " + Migrations.HISTORY
                                + " ORDER BY installed_rank",
                        row -> row.getString(1))
                : List.of();
    }

    private static List<String> readCreationScript(SqlSession session) {
        List<String> script = session.list(
                "SELECT sql FROM sqlite_master WHERE name NOT GLOB 'sqlite_*' ORDER BY rowid", row -> row.getString(1));
        List<String> columns = session.list(
                "SELECT name FROM pragma_table_info(?)", row -> "quote(" + row.getString(1) + ")", Migrations.HISTORY);
        script.addAll(session.list(
                "SELECT concat_ws(', ', " + String.join(", ", columns) + ") FROM " + Migrations.HISTORY,
                row -> "INSERT INTO " + Migrations.HISTORY + " VALUES (" + row.getString(1) + ")"));
        return script;
    }

    private interface Step {
        void run() throws SQLException;
    }
}
