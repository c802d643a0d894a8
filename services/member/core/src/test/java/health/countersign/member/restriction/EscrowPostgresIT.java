package health.countersign.member.restriction;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import health.countersign.member.InMemoryConsortium;
import health.countersign.processes.LongRunning;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the tests of escrow copies with a holder and the recovered author on PostgreSQL. */
@LongRunning
class EscrowPostgresIT extends EscrowTest {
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
                id -> Set.of(B, "rebuilt").contains(id.value())
                        ? ReadModelDatabaseSettings.postgres(postgres.migrated())
                        : assertDoesNotThrow(() -> TestStoreFactory.empty(directory.resolve(id.value()))));
    }
}
