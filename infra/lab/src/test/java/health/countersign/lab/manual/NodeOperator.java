package health.countersign.lab.manual;

import static health.countersign.lab.manual.ManualPage.LEDGER_NODES;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.bigchaindb.NodePrograms;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.FreePortAllocator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;

/** Follows docs/ledger/guide.md on one machine. */
final class NodeOperator {
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final OperatorMachine machine;
    private DetachedProcess node;

    /** Assigns free ports to the machine's node. */
    NodeOperator(OperatorMachine machine, String databaseUri) {
        this.machine = machine;
        List<Integer> ports = FreePortAllocator.take(5);
        List<String> listeners = List.of("API", "EVENTS", "TENDERMINT", "ABCI", "P2P");
        for (int i = 0; i < listeners.size(); i++) {
            machine.set("BIGCHAINDB_" + listeners.get(i), "127.0.0.1:" + ports.get(i));
        }
        machine.set("NODE", machine.get("BIGCHAINDB_P2P"))
                .set("LEDGER", "127.0.0.1")
                .set("MONGODB", databaseUri)
                .set("BIGCHAINDB_NODE_DIR", machine.file("etc/bigchaindb"))
                .set("BIGCHAINDB_DATA_DIR", machine.file("var/lib/bigchaindb"))
                .set("BIGCHAINDB_WORKERS", 1)
                .replace(":9984", ":" + ports.get(0))
                .replace(":9985", ":" + ports.get(1))
                .replace(":26657", ":" + ports.get(2));
    }

    OperatorMachine machine() {
        return machine;
    }

    /** Runs a block of the runbook. */
    String run(String block) {
        return machine.run(LEDGER_NODES.block(block));
    }

    /** Installs the programs. The build is linked from this machine's cache, which saves several minutes per node. */
    void install() {
        Path build = NodePrograms.install(line -> {}).tendermint().getParent().getParent();
        Uncheck.run(() -> Files.createSymbolicLink(
                Files.createDirectories(machine.file("opt/bigchaindb")).resolve(build.getFileName()), build));
        run("node-install");
    }

    /** Follows the section "Set up a node", without waiting for the node. */
    void setUp() {
        run("node-files");
        install();
        start();
    }

    DetachedProcess start() {
        node = machine.start("node", LEDGER_NODES.block("node-run"));
        return node;
    }

    void stop() {
        node.terminate(TIMEOUT);
    }

    /** Waits until the node has caught up and its status meets the condition. */
    void awaitStatus(Predicate<String> condition) {
        node.await(
                "reported the expected status",
                TIMEOUT,
                () -> machine.attempt(LEDGER_NODES.block("node-status"))
                        .filter(condition)
                        .isPresent());
    }

    void awaitReady() {
        awaitStatus(status -> true);
    }

    long height() {
        return Long.parseLong(find("height: (\\d+)", run("node-status")));
    }

    String validatorKey() {
        return find("validator: (\\S+) power \\d+ \\(this node\\)", run("node-status"));
    }

    /** Follows steps 1 to 4 of "Add a node", which leave the new list of validators on the existing machines. */
    void join(List<NodeOperator> existing) {
        String peer = find("peer: (\\S+)", run("node-prepare"));
        for (NodeOperator other : existing) {
            other.machine.set("PEER", peer).run("echo \"$PEER\" >> /etc/bigchaindb/peers.txt");
            machine.send("data/ledger-node/node.json", other.machine, "node.json");
        }
        for (String file : List.of("genesis.json", "peers.txt")) {
            existing.get(0).machine.send("etc/bigchaindb/" + file, machine, "data/ledger-node/" + file);
        }
        setUp();
        awaitReady();
        existing.forEach(other -> other.run("validators-add"));
    }

    /** Follows "Create a new network" until each operator has a complete node directory. */
    static void draftNetwork(List<NodeOperator> all) {
        NodeOperator drafter = all.get(0);
        for (NodeOperator each : all) {
            each.run("node-prepare");
            String copy = "nodes/%s/node.json".formatted(each.machine.get("ID"));
            each.machine.send("data/ledger-node/node.json", drafter.machine, copy);
        }
        drafter.run("network-draft");
        for (NodeOperator each : all) {
            drafter.machine.send("network/genesis.json", each.machine, "data/ledger-node/genesis.json");
            drafter.machine.send("network/peers.txt", each.machine, "data/ledger-node/peers.txt");
        }
    }

    /** Holds an election in which all given operators vote. */
    static void elect(List<NodeOperator> voters) {
        String election = voters.get(0).run("validators-propose");
        List<String> responses =
                voters.stream().map(voter -> voter.approve(election)).toList();
        assertThat(responses).last().isEqualTo("the validators now match the file");
    }

    String approve(String election) {
        machine.set("ELECTION", election);
        return run("validators-approve");
    }

    /** Returns the first group of the first match in a command's output. */
    static String find(String pattern, String output) {
        return Pattern.compile(pattern)
                .matcher(output)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("expected %s in:%n%s".formatted(pattern, output)))
                .group(1);
    }
}
