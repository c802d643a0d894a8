package health.countersign.store.engine;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.processes.ClientSideDisconnectProxy;
import health.countersign.store.Database;
import health.countersign.store.PostgresTestServer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests an SQL COMMIT whose response is lost. The writer must then find out whether the COMMIT succeeded. */
class CommitMarkIT {

    /**
     * A database trigger that delays a commit by two seconds if a row's name starts with {@code slow}. If the name is
     * {@code refused}, the trigger makes the commit fail.
     */
    private static final String SLOW_COMMIT = """
            CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS
                $$ BEGIN
                    IF NEW.name = 'refused' THEN RAISE EXCEPTION 'no'; END IF;
                    PERFORM pg_sleep(2);
                    RETURN NULL;
                END $$;
            CREATE CONSTRAINT TRIGGER slow AFTER INSERT ON meta DEFERRABLE INITIALLY DEFERRED
                FOR EACH ROW WHEN (NEW.name LIKE 'slow%' OR NEW.name = 'refused') EXECUTE FUNCTION slow();
            """;

    private static PostgresTestServer postgres;
    private static PostgresSettings direct;
    private static ClientSideDisconnectProxy proxy;
    private static Database database;

    @BeforeAll
    static void open() throws Exception {
        postgres = PostgresTestServer.start();
        direct = postgres.fresh();
        Database.open(ReadModelDatabaseSettings.postgres(direct)).close();
        execute(SLOW_COMMIT);
        proxy = ClientSideDisconnectProxy.to(postgres.server().port());
        database = Database.open(ReadModelDatabaseSettings.postgres(new PostgresSettings(
                "jdbc:postgresql://127.0.0.1:%d/%s".formatted(proxy.port(), PostgresTestServer.DATABASE),
                direct.user(),
                direct.password(),
                direct.schema(),
                Optional.empty(),
                1,
                direct.timeouts())));
    }

    @AfterAll
    static void close() throws Exception {
        if (database != null) {
            database.close();
            proxy.close();
        }
        if (postgres != null) {
            postgres.close();
        }
    }

    @Test
    void acknowledgesCommitWhoseResponseWasLost() throws Exception {
        CompletableFuture<Integer> work = put("slow");
        until(() -> activity("query = 'COMMIT' AND wait_event = 'PgSleep'") == 1);

        proxy.cut();

        assertThat(work.get()).isEqualTo(1);
        assertThat(isStored("slow")).isTrue();
    }

    @Test
    void failsQueuedWritesWhileCommitOutcomeIsUnknown() throws Exception {
        CompletableFuture<Integer> unknown = put("slow and cut off");
        until(() -> activity("query = 'COMMIT' AND wait_event = 'PgSleep'") == 1);
        proxy.refuse(true);
        proxy.cut();
        try {
            assertThatThrownBy(() -> put("waiting").get()).hasCauseInstanceOf(StoreUnavailableException.class);
            assertThat(unknown).isNotDone();
        } finally {
            proxy.refuse(false);
        }

        assertThat(unknown.get()).isEqualTo(1);
        assertThat(isStored("slow and cut off")).isTrue();
        assertThat(isStored("waiting")).isFalse();
    }

    @Test
    void failsWriteIfConnectionBreaksBeforeCommit() {
        CompletableFuture<Integer> work = database.write(session -> {
            put(session, "cut");
            return session.list("SELECT pg_sleep(2)", row -> 1).size();
        });
        until(() -> activity("query LIKE 'SELECT pg_sleep%' AND state = 'active'") == 1);

        proxy.cut();

        assertThatThrownBy(work::get).hasCauseInstanceOf(StoreException.class);
        until(() -> activity("query LIKE 'SELECT pg_sleep%' AND state = 'active'") == 0);
        assertThat(isStored("cut")).isFalse();
    }

    @Test
    void failsWriteIfServerRejectsCommit() {
        assertThatThrownBy(() -> put("refused").get()).hasCauseInstanceOf(StoreException.class);

        assertThat(isStored("refused")).isFalse();
    }

    private static CompletableFuture<Integer> put(String name) {
        return database.write(session -> put(session, name));
    }

    private static int put(SqlSession session, String name) {
        return session.update("INSERT INTO meta (name, value) VALUES (?, '')", name);
    }

    private static int activity(String condition) {
        return Integer.parseInt(execute(
                "SELECT count(*) FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND %s;".formatted(condition)));
    }

    private static boolean isStored(String name) {
        return execute("SELECT 1 FROM meta WHERE name = '%s';".formatted(name)).equals("1");
    }

    private static String execute(String sql) {
        return postgres.server()
                .execute(PostgresTestServer.DATABASE, "SET search_path TO %s;%n%s".formatted(direct.schema(), sql));
    }
}
