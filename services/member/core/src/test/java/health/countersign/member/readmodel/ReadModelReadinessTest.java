package health.countersign.member.readmodel;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.domain.OrganizationId;
import health.countersign.member.readmodel.ReadModelReadiness.State;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.Database;
import health.countersign.store.InitialSyncTracker;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.audit.MissingAuditLogCheck;
import health.countersign.store.ledger.CommittedChangeTable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadModelReadinessTest {

    private static final OrganizationId CLINIC = new OrganizationId("clinic");

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private volatile Future<Boolean> log = Future.succeededFuture(false);
    private Database database;
    private ReadModelReadiness readiness;

    @BeforeEach
    void open() throws Exception {
        database = Database.open(TestStoreFactory.in(directory));
        readiness = new ReadModelReadiness(vertx, new StoreExecutor(vertx, "test", database), CLINIC);
    }

    @AfterEach
    void close() throws Exception {
        vertx.close().await(1, TimeUnit.MINUTES);
        database.close();
    }

    private Future<Void> start() {
        return readiness.start(Map.of("log", () -> log, "ledger", () -> Future.succeededFuture(true)));
    }

    @Test
    void newReadModelServesNothingUntilLogIsRead() {
        log = Future.failedFuture("no broker");
        Future<Void> ready = start();

        until(() -> readiness.unavailableSources().contains("log"));
        assertThat(readiness.state()).isEqualTo(State.FILLING);
        log = Future.succeededFuture(true);

        until(ready::succeeded);
        assertThat(readiness.state()).isEqualTo(State.CURRENT);
        boolean filled = database.read(session -> new InitialSyncTracker(session).isComplete());
        assertThat(filled).isTrue();
    }

    /**
     * Simulates a restart on an empty disk. The ledger contains a seal from this organization, so the service has run
     * before and should have an access audit log. The log is missing, so startup must fail.
     */
    @Test
    void startFailsIfAuditLogWasLost() {
        log = Future.succeededFuture(true);
        seal();

        Future<Void> ready = start();

        until(ready::isComplete);
        assertThat(ready.cause()).hasMessageContaining("access audit log is missing");
        assertThat(readiness.state()).isEqualTo(State.FILLING);
    }

    /**
     * Checks that a new service does not report a lost audit log merely because it sealed batches during its long
     * initial sync with Kafka. Normally, a service that finds its own seals on the ledger concludes that it has run
     * before, and therefore expects an audit log to exist.
     */
    @Test
    void sealingDuringInitialSyncIsNotMistakenForLostAuditLog() {
        Future<Void> ready = start();
        until(() -> !database.<Boolean>read(session -> new MissingAuditLogCheck(session).isUnconfirmed()));

        seal();
        log = Future.succeededFuture(true);

        until(ready::isComplete);
        assertThat(ready.succeeded()).isTrue();
    }

    private void seal() {
        TestStoreFactory.run(
                database,
                session -> new CommittedChangeTable(session)
                        .addTransaction(new LedgerTransactionPosition(0, 1, "a".repeat(64), 7), Set.of(CLINIC)));
    }

    @Test
    void syncedReadModelServesStaleDataWhileLogIsUnavailable() {
        TestStoreFactory.run(database, session -> new InitialSyncTracker(session).markComplete());
        log = Future.failedFuture("no broker");
        Future<Void> ready = start();

        until(ready::succeeded);
        assertThat(readiness.state()).isEqualTo(State.BEHIND);
        log = Future.succeededFuture(true);

        until(() -> readiness.state() == State.CURRENT);
        assertThat(readiness.unavailableSources()).isEmpty();
    }
}
