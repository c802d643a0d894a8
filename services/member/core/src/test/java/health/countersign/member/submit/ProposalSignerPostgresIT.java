package health.countersign.member.submit;

import health.countersign.member.InMemoryConsortium;
import health.countersign.processes.LongRunning;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

/** Runs {@link ProposalSignerTest} with read models on PostgreSQL. */
@LongRunning
class ProposalSignerPostgresIT extends ProposalSignerTest {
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
