package health.countersign.validator.writer;

import static health.countersign.processes.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.domain.Batch;
import health.countersign.domain.BatchDraftId;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.TransactionAssembled;
import health.countersign.embedded.ledger.EmbeddedLedgerNode;
import health.countersign.embedded.ledger.LedgerSettings;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.ledger.LaneFollower;
import health.countersign.ledger.LedgerException.LedgerRefused;
import health.countersign.ledger.LedgerVerifier;
import health.countersign.ledger.Transaction;
import health.countersign.validator.FaultyLedgerProxy;
import health.countersign.validator.MemberSigningFixture;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests posting one transaction to a ledger node that accepts it, loses it, refuses it or is unavailable. */
@Tag("campaign")
class TransactionSenderTest {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final MemberSigningFixture members = new MemberSigningFixture(1);
    private final String genesis = members.consortium().lanes().get(0);
    private final Batch batch = members.batch(1, genesis, members.opening(CardId.random(), Instant.ofEpochSecond(1)));
    private final Transaction tx = members.sealed(batch);
    private EmbeddedLedgerNode node;
    private FaultyLedgerProxy ledgerProxy;
    private BigchainDbLedger ledger;
    private LaneSnapshotStore snapshots;
    private LaneFollower follower;
    private TransactionSender transactionSender;

    @BeforeEach
    void start() throws Exception {
        node = await(EmbeddedLedgerNode.start(vertx, LedgerSettings.in(directory), MemberSigningFixture.ED25519));
        ledgerProxy = await(FaultyLedgerProxy.start(vertx, node.uri()));
        ledger = new BigchainDbLedger(
                vertx, BigchainDbSettings.of(new BigchainDbSettings.Node(ledgerProxy.uri(), node.eventsUri())));
        await(ledger.post(members.geneses().get(0)));
        snapshots = LaneSnapshotStore.open(directory.resolve("lanes"));
        LaneCommitTracker lane = new LaneCommitTracker(
                vertx,
                new IncrementalLaneVerifier(
                        new LedgerVerifier(members.consortium(), MemberSigningFixture.ED25519),
                        new StoredLaneSnapshot(snapshots, 0, genesis)));
        follower = LaneFollower.start(
                vertx,
                ledger,
                List.of(new LaneFollower.Lane(genesis, Optional.of(genesis), lane::committed)),
                POLL_INTERVAL);
        TransactionAssembled assembled = new TransactionAssembled(position(), tx.id(), new String(tx.bytes(), UTF_8));
        transactionSender = new TransactionSender(vertx, ledger, lane, assembled, tx, InstantSource.system());
    }

    @AfterEach
    void stop() throws Exception {
        transactionSender.abandon();
        follower.close();
        ledger.close();
        await(node.close());
        await(vertx.close());
        snapshots.close();
    }

    @Test
    void resendsTransactionThatNodeAcceptedAndLost() throws Exception {
        ledgerProxy.mode(FaultyLedgerProxy.Mode.LOSING);

        Optional<LedgerRefused> refusal = await(transactionSender.start());

        assertThat(refusal).isEmpty();
        assertThat(await(ledger.find(tx.id()))).contains(tx);
    }

    @Test
    void unavailableNodeIsNotTreatedAsRefusal() throws Exception {
        ledgerProxy.mode(FaultyLedgerProxy.Mode.UNAVAILABLE);

        Future<Optional<LedgerRefused>> done = transactionSender.start();
        await().until(() -> ledgerProxy.intercepted() > 0);
        ledgerProxy.mode(FaultyLedgerProxy.Mode.OPEN);

        assertThat(await(done)).isEmpty();
        assertThat(await(ledger.find(tx.id()))).contains(tx);
    }

    @Test
    void doesNotResendPermanentlyRefusedTransaction() throws Exception {
        ledgerProxy.mode(FaultyLedgerProxy.Mode.REFUSING);

        Optional<LedgerRefused> refusal = await(transactionSender.start());

        assertThat(refusal).get().extracting(LedgerRefused::error).isEqualTo("InvalidSignature");
        assertThat(await(ledger.find(tx.id()))).isEmpty();
    }

    @Test
    void backoffIsCappedAtFewSeconds() {
        assertThat(TransactionSender.pauseMillis(2)).isGreaterThan(TransactionSender.pauseMillis(1));
        assertThat(TransactionSender.pauseMillis(10_000)).isLessThanOrEqualTo(5_000);
    }

    private BatchDraftId position() {
        return members.transactions().draft(genesis, batch).position();
    }
}
