package health.countersign.member.readmodel;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Batch;
import health.countersign.domain.CardId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Signature;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.UnsignedTransaction;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.seal.LaneStateProvider;
import health.countersign.platform.tracing.Tracer;
import health.countersign.store.ledger.LaneHeadTable;
import health.countersign.store.ledger.LaneHeadTable.Head;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests two replicas of a service that apply ledger transactions to one shared database. */
class LedgerTransactionApplierTest extends InMemoryConsortiumTestBase {
    private static final long FOREVER = Duration.ofDays(1).toMillis();

    private final Vertx vertx = Vertx.vertx();

    private InMemoryConsortium.MemberNode clinic;

    @BeforeEach
    void start() throws Exception {

        clinic = consortium.member("clinic");
    }

    @AfterEach
    void stop() throws Exception {
        await(vertx.close());
    }

    @Test
    void wakesWaitersWhenAnotherReplicaAppliedTransaction() throws Exception {
        CardId card = CardId.random();
        Proposal opening = hospital.sign(InMemoryConsortium.opening(card)).proposal();
        int lane = clinic.self().lane(card);
        String genesis = clinic.self().consortium().lanes().get(lane);
        clinic.run(session -> new LaneHeadTable(session).begin(lane, new Head(genesis, 0, 0)));
        ChangeUpdateNotifier waiters = new ChangeUpdateNotifier(vertx, () -> Future.succeededFuture(List.of()));
        Future<Void> waiting = waiters.awaitUpdate(opening.id(), FOREVER);
        Transaction tx = transaction(opening, lane, genesis);

        await(replica(new ChangeUpdateNotifier(vertx, () -> Future.succeededFuture(List.of())), lane)
                .apply(tx, 1));
        await(replica(waiters, lane).apply(tx, 1));

        await(waiting);
        assertThat(clinic.<Long>write(
                        session -> new LaneHeadTable(session).state(lane).seq()))
                .isEqualTo(1);
    }

    private LedgerTransactionApplier replica(ChangeUpdateNotifier waiters, int lane) {
        StoreExecutor executor = new StoreExecutor(vertx, "clinic", clinic.database());
        LaneStateProvider lanes =
                new LaneStateProvider(executor, clinic.self().document().lanes());
        return new LedgerTransactionApplier(
                clinic.self(),
                executor,
                lanes,
                waiters,
                new RecordingEpochListener(),
                Tracer.OFF,
                InstantSource.system(),
                lane);
    }

    private Transaction transaction(Proposal opening, int lane, String genesis) {
        LocalMember self = clinic.self();
        EndorsedChange change = new EndorsedChange(opening, List.<ReviewResponse.Approval>of(), List.of());
        Batch batch = new Batch(self.document().version(), lane, 1, genesis, 1, List.of(change), List.of());
        UnsignedTransaction draft = self.epochs().latest().transactions().draft(genesis, batch);
        Map<OrganizationId, Signature> seals = new HashMap<>();
        self.document().organizations().forEach(organization -> {
            seals.put(
                    organization.id(),
                    consortium.member(organization.id().value()).keys().seal().sign(draft.message()));
        });
        return self.epochs()
                .latest()
                .transactions()
                .assemble(draft, seals, self.signatures())
                .transaction()
                .orElseThrow();
    }
}
