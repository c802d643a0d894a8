package health.countersign.claims.receivable;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import health.countersign.member.InMemoryConsortium;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the tests of partial index updates with the billing office's store on PostgreSQL. */
class IncrementalIndexPostgresIT extends IncrementalIndexTest {
    private static PostgresTestServer postgres;

    @BeforeAll
    static void startPostgres() {
        postgres = PostgresTestServer.start();
    }

    @AfterAll
    static void stopPostgres() {
        Optional.ofNullable(postgres).ifPresent(PostgresTestServer::close);
    }

    @Override
    protected InMemoryConsortium newConsortium() throws Exception {
        return new InMemoryConsortium(
                directory,
                id -> id.value().equals(OFFICE)
                        ? ReadModelDatabaseSettings.postgres(postgres.migrated())
                        : assertDoesNotThrow(() -> TestStoreFactory.empty(directory.resolve(id.value()))));
    }
}
