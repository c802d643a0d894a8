package health.countersign.bigchaindb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.bigchaindb.api.BlocksApi;
import com.bigchaindb.api.OutputsApi;
import com.bigchaindb.api.TransactionsApi;
import com.bigchaindb.api.ValidatorsApi;
import com.bigchaindb.builders.BigchainDbConfigBuilder;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.OfficialDriverTransactionBuilder;
import health.countersign.ledger.SingleKeyTransactionFactory;
import health.countersign.ledger.Transaction;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.LongRunning;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the contract tests against one real node, and checks that the official driver works with it. */
class RealNodeIT extends LedgerNodeContract {
    private static final Pattern EMPTY = Pattern.compile("\"num_txs\": *\"0\"");

    @TempDir
    static Path directory;

    private static NetworkUnderTest node;

    @BeforeAll
    static void start() {
        node = NetworkUnderTest.start(directory, 1);
    }

    @AfterAll
    static void stop() {
        BigchainDbNetwork.find(directory).ifPresent(BigchainDbNetwork::kill);
    }

    @Override
    protected LedgerUnderTest underTest() {
        return node;
    }

    @Test
    void officialDriverCanWriteAndRead() throws Exception {
        BigchainDbConfigBuilder.baseUrl(node.nodes().get(0).api().toString()).setup();
        OfficialDriverTransactionBuilder driver = new OfficialDriverTransactionBuilder(Ed25519.newSeed());

        Transaction created = send(driver.create("hello"));
        Transaction transferred = send(driver.transfer(created.id(), "again"));
        String next = transferred.id();

        assertThat(transferred.assetId()).isEqualTo(created.id());
        assertThat(transferred.metadata()).containsEntry("says", "again");
        assertThat(TransactionsApi.getTransactionById(next).getId()).isEqualTo(next);
        assertThat(OutputsApi.getUnspentOutputs(
                                created.inputs().get(0).ownersBefore().get(0))
                        .getOutput())
                .extracting(output -> output.getTransactionId())
                .containsExactly(next);
        List<Long> heights = result(ledger().heights(next));
        assertThat(BlocksApi.getBlocksByTransactionId(next)).hasToString(heights.toString());
        assertThat(ValidatorsApi.getValidators().getValidators()).hasSize(1);
    }

    @Test
    void nodeExitsOnDatabaseLossAndRecoversAfterRestart() {
        Transaction tx = new SingleKeyTransactionFactory().create("while the database is away");
        BigchainDbNode single = node.network().node(0);
        NodeHttpClient tendermint = new NodeHttpClient(single.rpc());
        single.processes().get(0).kill();

        CompletableFuture<Integer> response = CompletableFuture.supplyAsync(() -> tendermint.broadcast(tx.bytes()));

        await().until(() ->
                single.processes().stream().map(DetachedProcess::name).noneMatch("bigchaindb"::equals));
        node.restore();
        assertThat(response).isCompletedExceptionally();
        commit(tx);
    }

    @Test
    void healthCheckFailsWhileTendermintHangsAlthoughReadsSucceed() {
        String id = new SingleKeyTransactionFactory().create("never posted").id();
        DetachedProcess tendermint = DetachedProcess.find(node.network().node(0).directory(), "tendermint")
                .orElseThrow();

        tendermint.pause();

        try {
            assertThat(result(ledger().heights(id))).isEmpty();
            assertThat(failure(ledger().checkHealth(id))).hasMessageContaining("no working Tendermint");
        } finally {
            tendermint.resume();
        }
    }

    @Test
    void recoversFromCrashInMiddleOfCommit() {
        assertRecoversFromCrashAt(5);
    }

    @LongRunning
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 6, 7, 8, 9, 10})
    void recoversFromCrashAtEveryOtherCommitStep(int step) {
        assertRecoversFromCrashAt(step);
    }

    /**
     * Crashes Tendermint at the given step of its commit procedure, and asserts that the health check fails and that
     * the node recovers. The step is passed to Tendermint in an environment variable.
     */
    private void assertRecoversFromCrashAt(int step) {
        BigchainDbNode single = node.network().node(0);
        SingleKeyTransactionFactory wallet = new SingleKeyTransactionFactory();
        Transaction tx = wallet.create("a node dies at step " + step);
        awaitEmptyBlock(new NodeHttpClient(single.rpc()));
        single.stop();
        single.startDatabase();
        single.startBigchainDb();
        single.startTendermint(Map.of("FAIL_TEST_INDEX", String.valueOf(step)));
        single.awaitReady(Duration.ofMinutes(2));

        ledger().post(tx);

        await().until(() ->
                single.processes().stream().map(DetachedProcess::name).noneMatch("tendermint"::equals));
        assertThat(failure(ledger().checkHealth(tx.id()))).hasMessageContaining("no working Tendermint");
        node.restore();
        awaitFound(tx.id());
        commit(wallet.transfer(tx, "it goes on"));
        assertThat(result(ledger().heights(tx.id()))).hasSize(1);
    }

    /**
     * Waits for the empty block that Tendermint creates after each transaction. The test next restarts the node and
     * crashes it during a commit. The wait ensures that the crash hits the commit of the test's transaction, and not
     * the commit of the empty block.
     */
    private static void awaitEmptyBlock(NodeHttpClient tendermint) {
        await().until(() -> EMPTY.matcher(tendermint.get("/block").body()).find());
    }

    private Transaction send(com.bigchaindb.model.Transaction built) throws IOException {
        TransactionsApi.sendTransaction(built);
        return awaitFound(built.getId());
    }

    private Transaction awaitFound(String id) {
        await().until(() -> result(ledger().find(id)).isPresent());
        return result(ledger().find(id)).orElseThrow();
    }
}
