package health.countersign.member.readmodel;

import static health.countersign.ledger.LedgerConsortiumFixture.LANES;
import static health.countersign.ledger.TestEpoch.FIRST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.InMemoryLedger;
import health.countersign.ledger.LedgerException;
import health.countersign.ledger.TestLaneBuilder;
import health.countersign.ledger.Transaction;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.LaneHeadTable;
import health.countersign.store.ledger.LaneHeadTable.Head;
import health.countersign.store.ledger.SignedTransactionTable;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a database that lists a lane's transactions without their bytes, as releases before 0.4.0 left it. */
class LedgerCopyTest extends InMemoryConsortiumTestBase {
    private static final int TRANSACTIONS = 70;
    private static final long STORED_HEIGHT = 1_000;

    private final Vertx vertx = Vertx.vertx();
    private final InMemoryLedger ledger = new InMemoryLedger(Ed25519.preferred());
    private final TestLaneBuilder lane = new TestLaneBuilder(FIRST, 0);
    private InMemoryConsortium.MemberNode clinic;
    private StoreExecutor store;

    @BeforeEach
    void storeIds() {
        clinic = consortium.member("clinic");
        store = new StoreExecutor(vertx, "clinic", clinic.database());
        IntStream.range(0, TRANSACTIONS).forEach(n -> lane.add(lane.sealed(Map.of("n", (long) n))));
        IntStream.range(0, LANES).forEach(number -> ledger.post(FIRST.fixture().genesis(number)));
        clinic.run(session -> {
            for (int seq = 1; seq <= TRANSACTIONS; seq++) {
                new CommittedChangeTable(session)
                        .addTransaction(
                                new LedgerTransactionPosition(
                                        0, seq, transaction(seq).id(), STORED_HEIGHT),
                                List.of());
            }
            LaneHeadTable heads = new LaneHeadTable(session);
            heads.begin(0, new Head(transaction(0).id(), 0, 0));
            heads.advance(
                    0,
                    heads.head(0).orElseThrow(),
                    new Head(transaction(TRANSACTIONS).id(), TRANSACTIONS, STORED_HEIGHT));
        });
    }

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void backfillResumesUntilItHasEveryTransaction() {
        SignedTransactionBackfill backfill =
                new SignedTransactionBackfill(FIRST.consortium().lanes(), store, ledger);
        post(1, TRANSACTIONS - 1);
        assertThatThrownBy(() -> backfill.run().await())
                .hasMessageContaining(transaction(TRANSACTIONS).id());

        post(TRANSACTIONS, TRANSACTIONS);
        backfill.run().await();

        assertThat(lane.transactions()).allSatisfy(tx -> assertThat(stored(tx)).contains(Bytes.of(tx.bytes())));
        assertThat(stored(FIRST.fixture().genesis(LANES - 1))).isPresent();
        ledger.setAvailable(false);
        backfill.run().await();
    }

    @Test
    void ledgerIsAcceptedOnlyWithEveryAppliedTransactionAndItsHeightsFollowTheStoredOnes() {
        LedgerContinuityCheck check = new LedgerContinuityCheck(LANES, store, ledger);
        post(1, TRANSACTIONS - 1);
        assertThatThrownBy(() -> check.verify().await())
                .hasMessageContaining("lacks a committed transaction of lane 0");
        assertThatThrownBy(() -> check.storedHeight(1).await()).isInstanceOf(LedgerException.class);

        post(TRANSACTIONS, TRANSACTIONS);

        long nextBlock = LANES + TRANSACTIONS + 1L;
        assertThat(check.storedHeight(nextBlock).await()).isEqualTo(STORED_HEIGHT + 1);
        ledger.setAvailable(false);
        check.verify().await();
        check.invalidate();
        assertThatThrownBy(() -> check.verify().await()).isInstanceOf(LedgerException.class);
    }

    private Transaction transaction(int seq) {
        return lane.transactions().get(seq);
    }

    private void post(int from, int to) {
        IntStream.rangeClosed(from, to)
                .forEach(seq -> ledger.post(transaction(seq)).await());
    }

    private Optional<Bytes> stored(Transaction tx) {
        return store.read(session -> new SignedTransactionTable(session).find(tx.id()))
                .await();
    }
}
