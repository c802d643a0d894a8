package health.countersign.claims.check;

import health.countersign.member.InMemoryConsortium;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

/** Checks that the SQL statements for checks work on PostgreSQL. */
class CheckPostgresIT extends CheckErasureTest {
    @AutoClose
    private static PostgresTestServer postgres;

    @BeforeAll
    static void startPostgres() throws Exception {
        postgres = PostgresTestServer.start();
    }

    @Override
    protected InMemoryConsortium newConsortium() throws Exception {
        return new InMemoryConsortium(directory, id -> ReadModelDatabaseSettings.postgres(postgres.migrated()));
    }
}
