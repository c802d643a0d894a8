package health.countersign.ledger;

import static health.countersign.ledger.LedgerConsortiumFixture.BILLING;
import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.domain.CardId;
import health.countersign.ledger.LedgerException.LedgerRefused;
import health.countersign.ledger.LedgerException.LedgerUnknown;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link Ledger}. The tests share one ledger, so each uses its own consortium. */
public abstract class LedgerContract {
    private final LedgerConsortiumFixture consortium =
            new LedgerConsortiumFixture("t" + UUID.randomUUID().toString().replace("-", ""));

    /** Returns the ledger under test, which need not be empty. */
    protected abstract Ledger ledger();

    protected abstract Vertx vertx();

    /**
     * Waits until every node has a committed transaction. The client offers a rejected transaction to each node, and a
     * node that is one block behind would accept it. A ledger with a single node has nothing to wait for.
     */
    protected void awaitOnAllNodes(Transaction tx) {}

    @Test
    void aPostedTransactionIsFoundOnceItIsCommitted() {
        Transaction genesis = consortium.genesis(0);

        commit(genesis);

        assertThat(result(ledger().head(genesis.id()))).contains(genesis);
        List<Long> heights = result(ledger().heights(genesis.id()));
        assertThat(heights).hasSize(1);
        assertThat(result(ledger().block(heights.get(0))).orElseThrow().transactions())
                .contains(genesis);
    }

    @Test
    void returnsSameBytesAsPosted() {
        List<Transaction> chain = consortium.chain(0, 1);
        chain.forEach(this::commit);

        Transaction read = result(ledger().find(chain.get(1).id())).orElseThrow();

        assertThat(read.bytes()).isEqualTo(chain.get(1).bytes());
    }

    @Test
    void returnsEmptyForUnknownIdsAndHeights() {
        String id = "0".repeat(64);

        assertThat(result(ledger().find(id))).isEmpty();
        assertThat(result(ledger().head(id))).isEmpty();
        assertThat(result(ledger().heights(id))).isEmpty();
        assertThat(result(ledger().block(1_000_000_000L))).isEmpty();
    }

    @Test
    void theHeadMovesWithTheChain() {
        List<Transaction> chain = consortium.chain(1, 3);

        chain.forEach(this::commit);

        assertThat(result(ledger().head(chain.get(0).id()))).contains(chain.get(3));
    }

    @Test
    void permanentlyRejectsForgedSeal() {
        commit(consortium.genesis(2));
        UnsignedTransaction draft = draft(2);
        UnsignedTransaction other = draft(2);
        Fulfillment forged =
                consortium.seal(other, BILLING, CLINIC, INSURER).fulfillments().get(0);

        Throwable failure = failure(ledger().post(draft.body().withFulfillments(List.of(forged))));

        assertThat(failure).isInstanceOf(LedgerRefused.class);
        assertThat(((LedgerRefused) failure).error()).isEqualTo("InvalidSignature");
    }

    @Test
    void commitsOnlyFirstOfTwoConflictingTransactions() {
        commit(consortium.genesis(2));
        Transaction first = consortium.seal(draft(2), BILLING, CLINIC, INSURER);
        Transaction second = consortium.seal(draft(2), HOSPITAL_A, HOSPITAL_B, INSURER);
        commit(first);
        awaitOnAllNodes(first);

        Future<Void> late = ledger().post(second);

        assertThat(failure(late)).isInstanceOf(LedgerUnknown.class);
        assertThat(result(ledger().find(second.id()))).isEmpty();
        assertThat(result(ledger().head(first.assetId()))).contains(first);
    }

    @Test
    void resendingCommittedTransactionGivesUnknownOutcome() {
        commit(consortium.genesis(2));
        Transaction tx = consortium.seal(draft(2), BILLING, CLINIC, INSURER);
        commit(tx);
        awaitOnAllNodes(tx);

        assertThat(failure(ledger().post(tx))).isInstanceOf(LedgerUnknown.class);
        assertThat(failure(ledger().post(consortium.genesis(2)))).isInstanceOf(LedgerUnknown.class);
        assertThat(result(ledger().heights(tx.id()))).hasSize(1);
    }

    @Test
    void transactionAheadOfParentGivesUnknownOutcome() {
        List<Transaction> chain = consortium.chain(3, 2);
        commit(chain.get(0));

        assertThat(failure(ledger().post(chain.get(2)))).isInstanceOf(LedgerUnknown.class);
    }

    @Test
    void notifiesSubscribersOfEachCommit() {
        List<Transaction> chain = consortium.chain(1, 3);
        List<String> received = new CopyOnWriteArrayList<>();
        Ledger.Subscription subscription =
                result(ledger().follow(hint -> received.add(hint.transactionId()), () -> {}));

        chain.forEach(this::commit);

        await().until(() ->
                received.containsAll(chain.stream().map(Transaction::id).toList()));
        subscription.close();
    }

    @Test
    void aLaneIsDeliveredOnceAndInOrder() {
        List<Transaction> chain = consortium.chain(0, 12);
        chain.subList(0, 5).forEach(this::commit);
        List<String> delivered = new CopyOnWriteArrayList<>();
        LaneFollower.TransactionHandler handler = (tx, height) -> {
            assertThat(height).isPositive();
            delivered.add(tx.id());
            return Future.succeededFuture();
        };
        LaneFollower.Lane lane = new LaneFollower.Lane(
                chain.get(0).id(), Optional.of(chain.get(1).id()), handler);
        LaneFollower follower = LaneFollower.start(vertx(), ledger(), List.of(lane), Duration.ofSeconds(1));

        chain.subList(5, 13).forEach(this::commit);

        List<String> expected =
                chain.subList(2, 13).stream().map(Transaction::id).toList();
        await().untilAsserted(() -> assertThat(delivered).isEqualTo(expected));
        follower.close();
    }

    private UnsignedTransaction draft(int lane) {
        CardId card = LedgerConsortiumFixture.card(lane);
        return consortium.draft(lane, 1, consortium.genesis(lane).id(), List.of(consortium.opening(card)));
    }

    /** Posts the transaction and waits until it is committed. */
    protected final void commit(Transaction tx) {
        result(ledger().post(tx));
        await().until(() -> result(ledger().find(tx.id())).isPresent());
    }

    protected static <T> T result(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(20, TimeUnit.SECONDS)
                .join();
    }

    protected static Throwable failure(Future<?> future) {
        try {
            result(future);
        } catch (CompletionException failed) {
            return failed.getCause();
        }
        throw new AssertionError("it succeeded");
    }
}
