package health.countersign.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.sqlite.SQLiteDataSource;

class SqliteMigratorTest {
    private static final int REPLICAS = 4;

    @TempDir
    private Path directory;

    @AutoClose("shutdownNow")
    private final ExecutorService executor = Executors.newFixedThreadPool(REPLICAS);

    @ParameterizedTest
    @EnumSource
    void laterFilesEqualTheResultOfTheMigrations(StorePart part) throws Exception {
        Migrations.run(part.migrations(Migrations.SQLITE, source("expected")));

        for (String name : List.of("first", "second")) {
            SqliteMigrator.migrate(directory.resolve(name), part, source(name));

            assertThat(describe(name)).isNotEmpty().isEqualTo(describe("expected"));
            assertThat(part.migrations(Migrations.SQLITE, source(name)).load().migrate().migrationsExecuted)
                    .isZero();
        }
    }

    /** The race is rare, so the test repeats it. */
    @Test
    void concurrentlyStartingReplicasSwitchANewFileToWal() throws Exception {
        CyclicBarrier start = new CyclicBarrier(REPLICAS);
        for (int round = 0; round < 100; round++) {
            String name = "new-" + round;
            Callable<String> replica = () -> {
                SQLiteDataSource source = source(name);
                source.setJournalMode("WAL");
                start.await();
                SqliteMigrator.initialize(directory.resolve(name), source);
                return journalMode(name);
            };

            for (Future<String> mode : executor.invokeAll(Collections.nCopies(REPLICAS, replica))) {
                assertThat(mode.get()).isEqualTo("wal");
            }
        }
    }

    private String journalMode(String name) throws SQLException {
        try (SqlSession session = new SqlSession(source(name).getConnection())) {
            return session.list("PRAGMA journal_mode", row -> row.getString(1)).get(0);
        }
    }

    /** Returns the schema, and the number of rows in each table. */
    private List<String> describe(String name) throws SQLException {
        try (SqlSession session = new SqlSession(source(name).getConnection())) {
            List<String> lines = session.list("SELECT sql FROM sqlite_master ORDER BY name", row -> row.getString(1));
            for (String table :
                    session.list("SELECT name FROM sqlite_master WHERE type = 'table'", row -> row.getString(1))) {
                lines.addAll(session.list("SELECT count(*) FROM " + table, row -> table + ": " + row.getLong(1)));
            }
            return lines;
        }
    }

    private SQLiteDataSource source(String name) {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + directory.resolve(name));
        return source;
    }
}
