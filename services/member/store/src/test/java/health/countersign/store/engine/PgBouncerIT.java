package health.countersign.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.store.Database;
import health.countersign.store.PostgresTestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the read model behind a real PgBouncer in each of its pool modes. */
class PgBouncerIT {
    private static final String SESSION = "SELECT current_setting('statement_timeout') || ' '"
            + " || current_setting('transaction_isolation') || ' ' || current_schema()";

    private static PostgresTestServer postgres;

    private final PostgresSettings direct = postgres.fresh();

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        postgres = PostgresTestServer.start();
    }

    @AfterAll
    static void stop() {
        if (postgres != null) {
            postgres.close();
        }
    }

    @Test
    void migratesWritesAndReadsWithSessionPooling() throws Exception {
        try (PgBouncerProcess pooler = pooler("pool_mode = session")) {
            // The second start gets the server connections of the first. Ten repetitions make the driver prepare the
            // statements on the server.
            for (String prefix : List.of("first", "second")) {
                try (Database database = open(pooler)) {
                    putTen(database, prefix);
                    assertThat(database.read(session -> session.one(SESSION, row -> row.getString(1)))
                                    .get())
                            .contains("30s repeatable read " + direct.schema());
                }
            }
        }
        assertThat(query("SELECT count(*) FROM " + direct.schema() + ".meta WHERE value = 'test'"))
                .isEqualTo("20");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pool_mode = transaction",
                "pool_mode = transaction;server_round_robin = 1;min_pool_size = 2",
                "pool_mode = statement",
                "[users];service = pool_mode=transaction",
                "[users];maker = pool_mode=transaction"
            })
    void refusesOtherModesBeforeItCreatesAnything(String configuration) throws IOException {
        try (PgBouncerProcess pooler = pooler(configuration)) {
            assertThatThrownBy(() -> open(pooler)).hasMessageContaining("pool_mode = session");
        }
        assertThat(query("SELECT count(*) FROM pg_namespace WHERE nspname IN ('%s', '%s')"
                        .formatted(direct.schema(), direct.auditSchema())))
                .isEqualTo("0");
    }

    @Test
    void refusesToWriteOnAnotherServerConnectionAfterTheModeChanges() throws Exception {
        try (PgBouncerProcess pooler = pooler("pool_mode = session");
                Database database = open(pooler)) {
            pooler.reconfigure("pool_mode = transaction");
            put(database, "before").get();
            PostgresSettings settings = pooler.settings();

            try (Connection other = DriverManager.getConnection(
                    settings.url(),
                    settings.user(),
                    settings.password().orElseThrow().reveal())) {
                // Occupy the server connection that the writer has just released.
                other.setAutoCommit(false);
                other.getSchema();

                assertThatThrownBy(() -> put(database, "after").get()).hasMessageContaining("pool_mode = session");
            }
        }
        assertThat(query("SELECT name FROM " + direct.schema() + ".meta WHERE value = 'test'"))
                .isEqualTo("before");
    }

    private PgBouncerProcess pooler(String configuration) throws IOException {
        return new PgBouncerProcess(folder, postgres.server(), direct, configuration);
    }

    private static Database open(PgBouncerProcess pooler) throws IOException, SQLException {
        return Database.open(ReadModelDatabaseSettings.postgres(pooler.settings()));
    }

    private static void putTen(Database database, String prefix) {
        for (int i = 0; i < 10; i++) {
            put(database, prefix + i).join();
        }
    }

    private static CompletableFuture<Integer> put(Database database, String name) {
        return database.write(session -> session.update("INSERT INTO meta (name, value) VALUES (?, 'test')", name));
    }

    private static String query(String sql) {
        return postgres.server().execute(PostgresTestServer.DATABASE, sql).strip();
    }
}
