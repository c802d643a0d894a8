package health.countersign.claims.authorization.api;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import health.countersign.member.InMemoryConsortium;
import health.countersign.processes.LongRunning;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the tests of the lists of authorizations with the reader's store on PostgreSQL. */
@LongRunning
class AuthorizationListPostgresIT extends AuthorizationListTest {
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
                id -> OFFICE.equals(id.value())
                        ? ReadModelDatabaseSettings.postgres(postgres.migrated())
                        : assertDoesNotThrow(() -> TestStoreFactory.empty(directory.resolve(id.value()))));
    }
}
