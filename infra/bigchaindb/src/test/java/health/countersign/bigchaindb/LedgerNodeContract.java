package health.countersign.bigchaindb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.ledger.BigchainDbSettings.Node;
import health.countersign.ledger.LaneFollower;
import health.countersign.ledger.Ledger;
import health.countersign.ledger.LedgerException.LedgerRefused;
import health.countersign.ledger.LedgerException.LedgerUnknown;
import health.countersign.ledger.SingleKeyTransactionFactory;
import health.countersign.ledger.Transaction;
import health.countersign.processes.ClientSideDisconnectProxy;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Contract tests for every ledger that implements BigchainDB's API. Each run uses new keys and assets, so the tests can
 * be repeated against a long-lived ledger.
 */
public abstract class LedgerNodeContract extends NodeResponsesContract {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int RACES = 500;

    private final SingleKeyTransactionFactory wallet = new SingleKeyTransactionFactory();
    private Vertx vertx;
    private BigchainDbLedger ledger;
    private NodeHttpClient http;

    /** Returns the ledger under test, which all tests of a class share. */
    protected abstract LedgerUnderTest underTest();

    @BeforeEach
    protected final void connect() {
        Awaitility.setDefaultTimeout(TIMEOUT);
        vertx = Vertx.vertx();
        ledger = ledger(underTest().nodes());
        http = new NodeHttpClient(underTest().nodes().get(0).api());
    }

    @AfterEach
    protected final void restoreAndClose() {
        underTest().restore();
        ledger.close();
        result(vertx.close());
        Awaitility.reset();
    }

    @Override
    protected final BigchainDbLedger ledger() {
        return ledger;
    }

    @Override
    protected final Vertx vertx() {
        return vertx;
    }

    @Override
    final NodeHttpClient http() {
        return http;
    }

    @Override
    final URI firstNodeStream() {
        return underTest().nodes().get(0).stream();
    }

    @Override
    protected final void awaitOnAllNodes(Transaction tx) {
        for (Node node : underTest().nodes()) {
            NodeHttpClient client = new NodeHttpClient(node.api());
            await().until(() -> client.get("/api/v1/transactions/" + tx.id()).status() == 200);
        }
    }

    private BigchainDbLedger ledger(List<Node> nodes) {
        return new BigchainDbLedger(vertx, new BigchainDbSettings(nodes, BigchainDbSettings.DEFAULT_TIMEOUT));
    }

    @Test
    void runningNodePassesHealthCheck() {
        String unknown = wallet.create("never posted").id();

        await().untilAsserted(
                        () -> assertThat(outcome(ledger.checkHealth(unknown))).isEmpty());
    }

    @Test
    void apiRejectsChainHaltingPayloads() {
        for (ChainHaltingPayload payload : ChainHaltingPayload.all()) {
            assertThat(http.post(payload.json()).status()).as(payload.name()).isIn(400, 413, 500);
        }

        commit(wallet.create("alive"));
    }

    @Test
    void tendermintRejectsChainHaltingPayloads() {
        Optional<NodeHttpClient> tendermint = underTest().rpc().map(NodeHttpClient::new);

        tendermint.ifPresent(rpc -> Stream.concat(
                        ChainHaltingPayload.all().stream(), ChainHaltingPayload.garbage().stream())
                .forEach(payload -> assertThat(rpc.broadcast(payload.json()))
                        .as(payload.name())
                        .isNotZero()));

        commit(wallet.create("alive"));
    }

    @Test
    void lostResponseGivesUnknownOutcomeAndCommitsOnce() throws Exception {
        Node node = underTest().nodes().get(0);
        ClientSideDisconnectProxy proxy =
                ClientSideDisconnectProxy.to(node.api().getPort());
        BigchainDbLedger proxied = ledger(List.of(new Node(proxy.proxied(node.api()), node.stream())));
        Transaction tx = wallet.create("nobody heard the answer");
        proxy.dropResponses(true);

        Throwable failure = failure(proxied.post(tx));

        assertThat(failure).isInstanceOf(LedgerUnknown.class);
        proxy.dropResponses(false);
        await().until(() -> result(proxied.find(tx.id())).isPresent());
        assertThat(failure(proxied.post(tx))).isInstanceOf(LedgerUnknown.class);
        assertThat(result(proxied.heights(tx.id()))).hasSize(1);
        proxied.close();
        proxy.close();
    }

    @Test
    void commitsExactlyOneOfTwoAcceptedConflictingTransactions() {
        NodeHttpClient last = new NodeHttpClient(lastNode().api());
        boolean bothAccepted = false;
        for (int race = 0; race < RACES && !bothAccepted; race++) {
            Transaction genesis = wallet.create("race " + race);
            commit(genesis);
            List<Transaction> rivals = List.of(wallet.transfer(genesis, "one"), wallet.transfer(genesis, "the other"));

            CompletableFuture<NodeHttpClient.NodeResponse> one =
                    http.postAsync(rivals.get(0).bytes());
            CompletableFuture<NodeHttpClient.NodeResponse> other =
                    last.postAsync(rivals.get(1).bytes());

            bothAccepted = one.join().status() == 202 && other.join().status() == 202;
            Transaction winner =
                    await().until(() -> winner(rivals), Optional::isPresent).get();
            commit(wallet.transfer(winner, "goes on"));
            assertThat(rivals.stream().filter(this::isCommitted)).containsExactly(winner);
        }
        assertThat(bothAccepted)
                .as("both were answered 202 in one of %d races", RACES)
                .isTrue();
    }

    private Optional<Transaction> winner(List<Transaction> rivals) {
        return rivals.stream().filter(this::isCommitted).findFirst();
    }

    private boolean isCommitted(Transaction tx) {
        return result(ledger.find(tx.id())).isPresent();
    }

    @Test
    void disconnectedFollowerCatchesUp() throws Exception {
        Node node = underTest().nodes().get(0);
        ClientSideDisconnectProxy proxy =
                ClientSideDisconnectProxy.to(node.stream().getPort());
        BigchainDbLedger proxied = ledger(List.of(new Node(node.api(), proxy.proxied(node.stream()))));
        List<Transaction> chain = chain(6);
        commit(chain.get(0));
        List<String> delivered = new CopyOnWriteArrayList<>();
        LaneFollower follower = follow(proxied, chain.get(0).id(), delivered);
        commit(chain.get(1));
        await().until(() -> delivered.size() == 2);

        proxy.refuse(true);
        proxy.cut();
        chain.subList(2, 5).forEach(this::commit);
        proxy.refuse(false);

        await().until(() -> delivered.size() == 5);
        commit(chain.get(5));
        await().until(() -> delivered.size() == 6);
        assertThat(delivered)
                .containsExactlyElementsOf(chain.stream().map(Transaction::id).toList());
        follower.close();
        proxied.close();
        proxy.close();
    }

    /**
     * Starts reading a lane with polling effectively disabled (the interval is one hour). This lets a test check the
     * catch-up after a disconnection: a missed transaction can then arrive only if the reader fetches it on
     * reconnecting.
     */
    private LaneFollower follow(Ledger source, String lane, List<String> delivered) {
        LaneFollower.TransactionHandler handler = (tx, height) -> {
            delivered.add(tx.id());
            return Future.succeededFuture();
        };
        return LaneFollower.start(
                vertx, source, List.of(new LaneFollower.Lane(lane, Optional.empty(), handler)), Duration.ofHours(1));
    }

    private List<Transaction> chain(int length) {
        List<Transaction> chain = new ArrayList<>(List.of(wallet.create("chain")));
        while (chain.size() < length) {
            chain.add(wallet.transfer(chain.get(chain.size() - 1), "link " + chain.size()));
        }
        return chain;
    }

    @Test
    void keepsCommittingWithToleratedFailuresAndNodesCatchUp() {
        Transaction genesis = wallet.create("before");
        commit(genesis);

        underTest().stop(underTest().toleratedFailures());

        Transaction next = wallet.transfer(genesis, "meanwhile");
        commit(next);
        underTest().restore();
        for (Node node : underTest().nodes()) {
            NodeHttpClient each = new NodeHttpClient(node.api());
            await().until(() -> each.get("/api/v1/transactions/" + next.id()).status() == 200);
        }
    }

    @Test
    void commitWaitsUntilEnoughNodesAreBack() {
        Transaction genesis = wallet.create("before");
        commit(genesis);
        Transaction tx = wallet.transfer(genesis, "while too many are down");
        underTest().stop(underTest().toleratedFailures() + 1);

        Optional<Throwable> failure = outcome(ledger.post(tx));

        assertThat(failure.filter(LedgerRefused.class::isInstance)).isEmpty();
        assertThat(result(ledger.find(tx.id()).map(Optional::isPresent).otherwise(false)))
                .as("committed by too few, or by nobody")
                .isFalse();
        underTest().restoreOne();
        await().until(() -> {
            outcome(ledger.post(tx)).ifPresent(unknown -> assertThat(unknown).isNotInstanceOf(LedgerRefused.class));
            return isCommitted(tx);
        });
        assertThat(result(ledger.heights(tx.id()))).hasSize(1);
    }

    /** Waits for the future and returns its failure, if any. */
    private static Optional<Throwable> outcome(Future<?> future) {
        try {
            future.toCompletionStage()
                    .toCompletableFuture()
                    .orTimeout(60, TimeUnit.SECONDS)
                    .join();
            return Optional.empty();
        } catch (CompletionException failed) {
            return Optional.of(failed.getCause());
        }
    }

    private Node lastNode() {
        List<Node> nodes = underTest().nodes();
        return nodes.get(nodes.size() - 1);
    }
}
