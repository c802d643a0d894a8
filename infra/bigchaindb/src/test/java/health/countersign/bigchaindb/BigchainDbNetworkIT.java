package health.countersign.bigchaindb;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.CommandRunner;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.LongRunning;
import health.countersign.processes.TestPrerequisiteCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests starting, finding, stopping and restarting a network. */
@LongRunning
class BigchainDbNetworkIT {
    @TempDir
    Path directory;

    private static NodePrograms programs;

    @BeforeAll
    static void install() {
        TestPrerequisiteCheck.require(NodePrograms.missing());
        programs = NodePrograms.install(line -> {});
    }

    @AfterEach
    void stop() {
        BigchainDbNetwork.find(directory).ifPresent(BigchainDbNetwork::kill);
    }

    @Test
    void aLaterCommandFindsTheNetworkAndStopsIt() {
        List<String> progress = new ArrayList<>();
        BigchainDbNetwork started = BigchainDbNetwork.start(NetworkSettings.of(directory, 1), programs, progress::add);

        BigchainDbNetwork found = BigchainDbNetwork.find(directory).orElseThrow();

        assertThat(progress).containsExactly("BigchainDB: starting 1 validator");
        assertThat(found.isRunning()).isTrue();
        assertThat(found.node(0).api()).isEqualTo(started.node(0).api());
        assertThat(found.node(0).processes())
                .extracting(DetachedProcess::name)
                .containsExactly("database", "bigchaindb", "tendermint");
        found.stop();
        assertThat(started.node(0).processes()).isEmpty();
        assertThat(ReadinessProbe.listens(started.node(0).api().getPort())).isFalse();
    }

    @Test
    void existingNetworkSwitchesToNewPrograms() throws IOException {
        NetworkSettings settings = NetworkSettings.of(directory, 1);
        Path outdated = Files.copy(programs.tendermint(), directory.resolve("outdated-tendermint"));
        BigchainDbNetwork.start(settings, new NodePrograms(programs.python(), outdated), line -> {});

        BigchainDbNetwork upgraded = BigchainDbNetwork.start(settings, programs, line -> {});

        DetachedProcess tendermint =
                DetachedProcess.find(upgraded.node(0).directory(), "tendermint").orElseThrow();
        assertThat(ProcessHandle.of(tendermint.pid()).orElseThrow().info().command())
                .contains(programs.tendermint().toRealPath().toString());
        BigchainDbNetwork.start(settings, programs, line -> {});
        assertThat(tendermint.isAlive())
                .as("a further start reuses the process")
                .isTrue();
    }

    /**
     * If the index that maps transactions to blocks is missing, a restart must recreate it. Without that index, finding
     * a transaction's block would require a scan of all blocks.
     */
    @Test
    void createsMissingBlockIndexOnStart() {
        BigchainDbNetwork network = BigchainDbNetwork.start(NetworkSettings.of(directory, 1), programs, line -> {});
        assertThat(onBlocks(network, "index_information()")).contains("'transactions'");
        onBlocks(network, "drop_index('transactions')");
        network.stop();

        network.start(line -> {});

        assertThat(onBlocks(network, "index_information()")).contains("'transactions'");
    }

    private static String onBlocks(BigchainDbNetwork network, String call) {
        Path node = network.node(0).directory();
        String port = PropertyFile.read(node.resolve("node.properties")).getProperty("port.database");
        String script = "import pymongo; print(pymongo.MongoClient('127.0.0.1', %s).bigchain.blocks.%s)";
        return CommandRunner.run(node, programs.python().toString(), "-c", script.formatted(port, call));
    }
}
