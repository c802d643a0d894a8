package health.countersign.claims.receivable;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import health.countersign.member.InMemoryConsortium;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the tests of the index of receivables with the readers' stores on PostgreSQL. */
class ReceivableIndexPostgresIT extends ReceivableIndexTest {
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
                id -> Set.of(OFFICE, CLINIC).contains(id.value())
                        ? ReadModelDatabaseSettings.postgres(postgres.migrated())
                        : assertDoesNotThrow(() -> TestStoreFactory.empty(directory.resolve(id.value()))));
    }
}
