package health.countersign.member.reviewer;

import health.countersign.member.InMemoryConsortium;
import health.countersign.processes.LongRunning;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

/** Runs {@link ReviewerTest} with read models on PostgreSQL. */
@LongRunning
class ReviewerPostgresIT extends ReviewerTest {
    @AutoClose
    private static PostgresTestServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgresTestServer.start();
    }

    @Override
    protected InMemoryConsortium newConsortium() throws Exception {
        return new InMemoryConsortium(directory, id -> ReadModelDatabaseSettings.postgres(postgres.migrated()));
    }
}
