package health.countersign.lab.manual;

import static health.countersign.lab.manual.NodeOperator.TIMEOUT;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.bigchaindb.NodePrograms;
import health.countersign.ledger.SingleKeyTransactionFactory;
import health.countersign.ledger.Transaction;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.LongRunning;
import health.countersign.processes.MongoDbServer;
import health.countersign.processes.TestPrerequisiteCheck;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/ledger/guide.md on real nodes, with a MongoDB that requires TLS and a password.
 * {@link ProductionFoundingIT} covers the amendments and packs that go with an election.
 */
@LongRunning
class LedgerNodeRunbookIT {
    /** The step of Tendermint's commit procedure that lies between executing a block and committing it. */
    private static final int AFTER_BLOCK_EXECUTION = 3;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Transaction> posted = new ArrayList<>();

    @TempDir
    private Path root;

    private OperatorMachines machines;
    private MongoDbServer mongoDb;
    private int databases;

    private NodeOperator ward;
    private NodeOperator lab;
    private NodeOperator clinic;

    @BeforeEach
    void startThreeNodes() throws IOException {
        machines = new OperatorMachines(root);
        TestPrerequisiteCheck.require(NodePrograms.missing());
        startMongoDb();
        ward = operator("ward");
        lab = operator("lab");
        clinic = operator("clinic");
        List<NodeOperator> all = List.of(ward, lab, clinic);
        NodeOperator.draftNetwork(all);
        all.forEach(NodeOperator::setUp);
        all.forEach(NodeOperator::awaitReady);
    }

    @AfterEach
    void killEverything() {
        machines.close();
        if (mongoDb != null) {
            mongoDb.close();
        }
    }

    @Test
    void ledgerKeepsEveryTransactionThroughEveryProcedure() throws Exception {
        commit(ward, clinic);
        assertThat(ward.run("node-status")).contains("tolerated failures: 0");
        rejectsUnsafeStarts();
        backUp(clinic);
        commit(lab, clinic);
        replaceWhileTheLedgerWaits();
        NodeOperator hospice = addFourthNode();
        restoreOldBackupWhileTheLedgerRuns(hospice);
        NodeOperator successor = replaceLostKey(hospice);

        ward.stop();
        commit(successor, clinic);

        for (NodeOperator each : List.of(clinic, hospice, successor)) {
            awaitAllTransactions(each);
        }
    }

    private void rejectsUnsafeStarts() {
        assertThatThrownBy(() -> ward.run("node-run")).hasMessageContaining("another node is running in the data");
        assertThatThrownBy(() ->
                        ward.machine().run("BIGCHAINDB_DATA_DIR=second " + ManualPage.LEDGER_NODES.block("node-run")))
                .hasMessageContaining("another program is already listening");
    }

    private void backUp(NodeOperator operator) {
        operator.run("node-backup-keys");
        operator.stop();
        operator.run("node-backup-blocks");
        operator.start();
        operator.awaitReady();
    }

    /** With three nodes, the transaction that is posted during the outage needs the replacement's vote. */
    private void replaceWhileTheLedgerWaits() throws Exception {
        awaitIdle(ward);
        loseMachine(clinic);
        post(ward);
        clinic.run("node-restore-keys");
        restart(clinic, ward.height() + 1);
        awaitAllTransactions(clinic);
    }

    /**
     * The new node crashes in the block that elects it. It must still end up with the same validators as the others.
     */
    private NodeOperator addFourthNode() throws Exception {
        NodeOperator hospice = operator("hospice");
        hospice.join(List.of(ward, lab, clinic));
        String election = ward.run("validators-propose");
        assertThat(ward.approve(election)).isEqualTo("approved; more votes are needed");
        assertThat(ward.approve(election)).isEqualTo("approved; more votes are needed");
        rejectsDifferentElection(election);
        awaitIdle(hospice);
        hospice.stop();
        hospice.machine().set("FAIL_TEST_INDEX", AFTER_BLOCK_EXECUTION);
        DetachedProcess crashing = hospice.start();
        hospice.awaitReady();

        assertThat(lab.approve(election)).isEqualTo("the validators now match the file");

        until(() -> !crashing.isAlive());
        hospice.machine().set("FAIL_TEST_INDEX", "");
        hospice.start();
        hospice.awaitReady();
        commit(ward, hospice);
        hospice.awaitStatus(status -> status.contains("tolerated failures: 1"));
        assertThat(hospice.run("node-status")).contains("power 9 (this node)");
        return hospice;
    }

    private void rejectsDifferentElection(String election) {
        clinic.machine().set("KEY", lab.validatorKey());
        clinic.run("validators-remove");
        assertThatThrownBy(() -> clinic.approve(election))
                .hasMessageContaining("the election makes a different change");
    }

    /** The backup predates the election, so the restored node has to follow the change of validators. */
    private void restoreOldBackupWhileTheLedgerRuns(NodeOperator hospice) throws Exception {
        loseMachine(clinic);
        commit(ward, hospice);
        awaitIdle(ward);
        clinic.run("node-restore-keys");
        clinic.run("node-restore-blocks");
        restart(clinic, ward.height() + 2);
        commit(ward, clinic);
    }

    private NodeOperator replaceLostKey(NodeOperator hospice) throws IOException {
        String lostKey = lab.validatorKey();
        loseMachine(lab);
        List<NodeOperator> survivors = List.of(ward, clinic, hospice);
        NodeOperator successor = operator("lab-2");
        successor.join(survivors);
        NodeOperator.elect(survivors);
        successor.awaitStatus(status -> status.contains("(this node)"));
        List<NodeOperator> remaining = List.of(ward, clinic, hospice, successor);
        for (NodeOperator each : remaining) {
            each.machine().set("KEY", lostKey);
            each.run("validators-remove");
        }
        NodeOperator.elect(remaining);
        awaitIdle(ward);
        assertThat(ward.run("node-status")).contains("tolerated failures: 1").doesNotContain(lostKey);
        return successor;
    }

    private void loseMachine(NodeOperator operator) {
        operator.machine().powerOff();
        operator.machine().run("rm -r /etc/bigchaindb /var/lib/bigchaindb");
    }

    private void restart(NodeOperator operator, long signFrom) throws IOException {
        Files.writeString(operator.machine().file("etc/bigchaindb/database.uri"), emptyDatabase());
        operator.machine().set("BIGCHAINDB_SIGN_FROM", signFrom);
        operator.start();
        operator.awaitReady();
    }

    private NodeOperator operator(String name) {
        return new NodeOperator(machines.add(name), emptyDatabase());
    }

    private void startMongoDb() throws IOException {
        OperatorMachine server = machines.add("mongodb");
        server.run("""
                openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=localhost -addext subjectAltName=DNS:localhost \\
                    -keyout key.pem -out ca.pem
                cat key.pem ca.pem > server.pem""");
        mongoDb = MongoDbServer.start(
                server.file("."),
                "--auth",
                "--tlsMode=requireTLS",
                "--tlsCertificateKeyFile=" + server.file("server.pem"),
                "--tlsCAFile=" + server.file("ca.pem"),
                "--tlsAllowConnectionsWithoutCertificates");
        server.set("PYTHON", NodePrograms.install(line -> {}).python())
                .set("URI", "mongodb://localhost:%d/?tls=true&tlsCAFile=ca.pem".formatted(mongoDb.port()))
                .run("""
                        "$PYTHON" -c 'import os, pymongo; pymongo.MongoClient(os.environ["URI"]).admin.command(
                            "createUser", "node", pwd="test-only", roles=["readWriteAnyDatabase"])'""");
    }

    private String emptyDatabase() {
        return "mongodb://node:test-only@localhost:%d/bigchain%d?authSource=admin&tls=true&tlsCAFile=%s"
                .formatted(mongoDb.port(), databases++, root.resolve("mongodb/ca.pem"));
    }

    private void commit(NodeOperator writer, NodeOperator reader) throws Exception {
        post(writer);
        awaitAllTransactions(reader);
    }

    private void post(NodeOperator writer) throws Exception {
        Transaction tx = new SingleKeyTransactionFactory().create("transaction " + posted.size());
        HttpResponse<String> response = http.send(
                request(writer, "API", "/api/v1/transactions")
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofByteArray(tx.bytes()))
                        .build(),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
        posted.add(tx);
    }

    private void awaitAllTransactions(NodeOperator reader) {
        for (Transaction tx : posted) {
            until(() -> get(reader, "API", "/api/v1/transactions/" + tx.id()).statusCode() == 200);
        }
    }

    /** Waits for the empty block that Tendermint creates after each block with transactions. */
    private void awaitIdle(NodeOperator operator) {
        until(() -> get(operator, "TENDERMINT", "/block").body().contains("\"num_txs\": \"0\""));
    }

    private HttpResponse<String> get(NodeOperator operator, String listener, String path) throws Exception {
        return http.send(request(operator, listener, path).build(), BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(NodeOperator operator, String listener, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + operator.machine().get("BIGCHAINDB_" + listener) + path))
                .timeout(TIMEOUT);
    }
}
