package health.countersign.lab.manual;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.bigchaindb.NodePrograms;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.tendermint.CommitProofVerifier;
import health.countersign.ledger.tendermint.InclusionProofBuilder;
import health.countersign.ledger.tendermint.TendermintRpcClient;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.LongRunning;
import health.countersign.processes.MongoDbServer;
import health.countersign.processes.TestPrerequisiteCheck;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Upgrade a node" of docs/ledger/guide.md on four nodes of release 0.4.0, under continuous load. */
@LongRunning
class LedgerNodeUpgradeIT {
    private static final String RELEASE = "41ea2709";

    private final Vertx vertx = Vertx.vertx();
    private final Map<Transaction, InclusionProofBuilder> exportedProofs = new HashMap<>();

    @TempDir
    private Path root;

    private OperatorMachines machines;
    private MongoDbServer mongoDb;
    private List<NodeOperator> operators;
    private CommitProofVerifier verifier;

    @BeforeEach
    void startReleasedNodes() throws IOException {
        machines = new OperatorMachines(root);
        TestPrerequisiteCheck.require(NodePrograms.missing());
        mongoDb = MongoDbServer.start(root.resolve("mongodb"));
        Path released = buildReleasedNode();
        operators = Stream.of("ward", "lab", "clinic", "hospice")
                .map(name -> new NodeOperator(machines.add(name), mongoDb.uri() + "/" + name))
                .toList();
        NodeOperator.draftNetwork(operators);
        for (NodeOperator operator : operators) {
            operator.run("node-files");
            installReleasedNode(operator.machine().set("RELEASED", released));
            operator.start();
        }
        operators.forEach(NodeOperator::awaitReady);
        byte[] genesis = Files.readAllBytes(operators.get(0).machine().file("etc/bigchaindb/genesis.json"));
        verifier = new CommitProofVerifier(TendermintRpcClient.chain(genesis), Ed25519.preferred());
    }

    @AfterEach
    void killEverything() {
        machines.close();
        if (mongoDb != null) {
            mongoDb.close();
        }
        await(vertx.close());
    }

    @Test
    void rollingUpgradeKeepsEveryTransactionAndProof() {
        LedgerLoadGenerator load = new LedgerLoadGenerator(vertx, ledger(operators));

        for (NodeOperator operator : operators) {
            checkHealthAndExportProof(operator, load.awaitNewCommit());
            operator.stop();
            // These commits need the votes of all three other nodes, whichever versions they run.
            load.awaitNewCommit();
            operator.install();
            operator.start();
            operator.awaitStatus(status -> status.contains("tendermint: 0.31.12"));
            checkHealthAndExportProof(operator, load.awaitNewCommit());
        }
        NodeOperator first = operators.get(0);
        assertSigkillEndsAllProcesses(first);
        load.awaitNewCommit();
        assertRejectsReleasedTendermint(first.machine());
        first.start();
        first.awaitReady();
        List<Transaction> posted = load.finish();

        exportedProofs.forEach(this::assertProves);
        operators.forEach(operator -> assertStoresAndProves(operator, posted));
        System.out.printf("All four nodes store and prove all %d transactions%n", posted.size());
    }

    /** Builds the release's node as its install-node does, which saves building the release's Java code. */
    private Path buildReleasedNode() {
        OperatorMachine builder = machines.add("released")
                .set("REPOSITORY", Path.of("../..").toAbsolutePath())
                .set("RELEASE", RELEASE)
                .set("PYTHON", NodePrograms.install(line -> {}).python());
        builder.run("""
                git -C "$REPOSITORY" archive "$RELEASE:infra/bigchaindb/node" | tar -x
                "$PYTHON" -m venv venv
                for lock in build.lock requirements.lock; do
                    venv/bin/python -m pip install -q --require-hashes --no-deps --no-build-isolation -r "$lock"
                done
                cd tendermint
                CGO_ENABLED=0 go build -trimpath -mod=readonly -o tendermint .""");
        assertThat(builder.run("tendermint/tendermint version")).isEqualTo("0.31.5");
        return builder.file(".");
    }

    private static void installReleasedNode(OperatorMachine machine) {
        machine.run("""
                mkdir -p /opt/bigchaindb/bin /opt/bigchaindb/scripts
                cp "$RELEASED"/*.py /opt/bigchaindb/scripts
                cat > /opt/bigchaindb/bin/bigchaindb-node <<LAUNCHER
                #!/bin/sh
                export PATH="$RELEASED/tendermint:$PATH"
                exec "$RELEASED/venv/bin/python" -E -B /opt/bigchaindb/scripts/bigchaindb_node.py "\\$@"
                LAUNCHER
                chmod +x /opt/bigchaindb/bin/bigchaindb-node
                ln -s /opt/bigchaindb/bin/bigchaindb-node /usr/local/bin/
                cp /opt/bigchaindb/bin/bigchaindb-node released-launcher""");
    }

    /** The release's launcher now runs the new scripts with the old binary. */
    private static void assertRejectsReleasedTendermint(OperatorMachine machine) {
        DetachedProcess node = machine.start("outdated", "BIGCHAINDB_DATABASE=$MONGODB ./released-launcher run");
        until(() -> !node.isAlive());
        assertThat(node.log()).content().contains("Unsupported Tendermint version: 0.31.5");
    }

    private static void assertSigkillEndsAllProcesses(NodeOperator operator) {
        ProcessHandle supervisor = DetachedProcess.find(operator.machine().file("."), "node")
                .flatMap(node -> ProcessHandle.of(node.pid()))
                .orElseThrow();
        List<ProcessHandle> descendants = supervisor.descendants().toList();
        assertThat(descendants).isNotEmpty();

        supervisor.destroyForcibly();

        try {
            // A process that has exited has no command, even if nothing reaps it.
            eventually(() -> assertThat(descendants)
                    .allMatch(process -> process.info().command().isEmpty()));
        } finally {
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private void checkHealthAndExportProof(NodeOperator operator, Transaction tx) {
        BigchainDbLedger ledger = ledger(List.of(operator));
        eventually(() -> await(ledger.checkHealth(tx.id())));
        eventually(() -> exportedProofs.put(tx, await(rpc(operator).block(awaitHeight(ledger, tx)))));
    }

    private void assertStoresAndProves(NodeOperator operator, List<Transaction> posted) {
        BigchainDbLedger ledger = ledger(List.of(operator));
        TendermintRpcClient rpc = rpc(operator);
        for (Transaction tx : posted) {
            assertProves(tx, await(rpc.block(awaitHeight(ledger, tx))));
            assertThat(await(ledger.find(tx.id()))).isPresent();
        }
    }

    private void assertProves(Transaction tx, InclusionProofBuilder block) {
        assertThat(verifier.findError(block.proof())).isEmpty();
        assertThat(CommitProofVerifier.findError(block.proof(tx).orElseThrow(), block.proof()))
                .isEmpty();
    }

    private static long awaitHeight(BigchainDbLedger ledger, Transaction tx) {
        List<Long> heights = until(() -> await(ledger.heights(tx.id())), found -> !found.isEmpty());
        assertThat(heights).hasSize(1);
        return heights.get(0);
    }

    private TendermintRpcClient rpc(NodeOperator operator) {
        return new TendermintRpcClient(
                vertx, URI.create("http://" + operator.machine().get("BIGCHAINDB_TENDERMINT")));
    }

    private BigchainDbLedger ledger(List<NodeOperator> nodes) {
        return new BigchainDbLedger(
                vertx,
                BigchainDbSettings.of(nodes.stream()
                        .map(NodeOperator::machine)
                        .map(machine -> BigchainDbSettings.Node.of(
                                "http://" + machine.get("BIGCHAINDB_API"), "ws://" + machine.get("BIGCHAINDB_EVENTS")))
                        .toArray(BigchainDbSettings.Node[]::new)));
    }
}
