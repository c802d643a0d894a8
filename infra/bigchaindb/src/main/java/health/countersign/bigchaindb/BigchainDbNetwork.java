package health.countersign.bigchaindb;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Starts and stops a BigchainDB network on this machine. The network has either one node or four nodes; with four, it
 * tolerates the failure of one node. All state is stored in one directory, so that another process can find the network
 * even while the network is stopped. All methods block.
 */
public final class BigchainDbNetwork {
    private static final String STATE_FILE = "network.properties";
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);

    private final NodePrograms programs;
    private final List<BigchainDbNode> nodes;

    private BigchainDbNetwork(NetworkSettings settings, NodePrograms programs) {
        this.programs = programs;
        this.nodes = indexes(settings)
                .mapToObj(node -> BigchainDbNode.open(settings.node(node), programs))
                .toList();
    }

    /**
     * Starts the network and waits until every node responds. The network is created first if its directory contains
     * none. Processes that are already running are reused, unless the network was last started with other programs,
     * such as those of an earlier release. In that case, the nodes are restarted one at a time.
     *
     * @param progress receives one line for each step
     * @throws IllegalArgumentException if the directory contains a network of a different size
     * @throws health.countersign.processes.ProcessFailedException if a process fails; the exception includes the end of
     *     that process's log
     */
    public static BigchainDbNetwork start(NetworkSettings settings, NodePrograms programs, Consumer<String> progress) {
        BigchainDbNetwork network = find(settings.directory()).orElseGet(() -> create(settings, programs));
        if (network.nodes.size() != settings.validators()) {
            throw new IllegalArgumentException(
                    ("%s already contains a network of %d BigchainDB nodes, but %d were requested;"
                                    + " use the existing number or another directory")
                            .formatted(settings.directory(), network.nodes.size(), settings.validators()));
        }
        if (!network.programs.equals(programs)) {
            network = upgrade(settings, programs, progress);
        }
        network.start(progress);
        return network;
    }

    /** Saves the new programs last, so that the next start repeats an interrupted upgrade. */
    private static BigchainDbNetwork upgrade(
            NetworkSettings settings, NodePrograms programs, Consumer<String> progress) {
        progress.accept("BigchainDB: switching the nodes to the programs of this release");
        BigchainDbNetwork network = new BigchainDbNetwork(settings, programs);
        for (BigchainDbNode node : network.nodes) {
            if (!node.processes().isEmpty()) {
                node.stop();
                node.start();
            }
        }
        saveState(settings, programs);
        return network;
    }

    /** Returns the network that was created in the directory, whether or not it is running. */
    public static Optional<BigchainDbNetwork> find(Path directory) {
        Path home = directory.toAbsolutePath().normalize();
        Path file = home.resolve(STATE_FILE);
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        Properties state = PropertyFile.read(file);
        NodePrograms programs =
                new NodePrograms(Path.of(state.getProperty("python")), Path.of(state.getProperty("tendermint")));
        NetworkSettings settings = NetworkSettings.of(home, Integer.parseInt(state.getProperty("validators")));
        return Optional.of(new BigchainDbNetwork(settings, programs));
    }

    private static BigchainDbNetwork create(NetworkSettings settings, NodePrograms programs) {
        List<NodePorts> ports = settings.ports();
        List<BigchainDbNode> nodes = indexes(settings)
                .mapToObj(node ->
                        BigchainDbNode.create(settings.node(node), programs, ports.get(node), settings.database(node)))
                .toList();
        TendermintHome.create(
                programs.tendermint(),
                settings.directory(),
                nodes.stream().map(BigchainDbNode::directory).toList());
        List<String> peers = nodes.stream()
                .map(node -> "%s@%s:%d".formatted(node.peerId(), BigchainDbNode.LOOPBACK, node.peerPort()))
                .toList();
        for (int i = 0; i < nodes.size(); i++) {
            List<String> others = new ArrayList<>(peers);
            others.remove(i);
            nodes.get(i).configure(others);
        }
        saveState(settings, programs);
        return new BigchainDbNetwork(settings, programs);
    }

    private static void saveState(NetworkSettings settings, NodePrograms programs) {
        Properties state = new Properties();
        state.setProperty("validators", String.valueOf(settings.validators()));
        state.setProperty("python", programs.python().toString());
        state.setProperty("tendermint", programs.tendermint().toString());
        PropertyFile.write(settings.directory().resolve(STATE_FILE), state);
    }

    private static IntStream indexes(NetworkSettings settings) {
        return IntStream.range(0, settings.validators());
    }

    /**
     * Returns Tendermint's {@code genesis.json}, which contains the chain id and the nodes' keys. It is identical on
     * all nodes.
     */
    public byte[] genesis() {
        return TendermintHome.of(nodes.get(0).directory()).genesis();
    }

    /** Returns the nodes, always in the same order. */
    public List<BigchainDbNode> nodes() {
        return nodes;
    }

    public BigchainDbNode node(int index) {
        return nodes.get(index);
    }

    /** Returns whether every process of every node is running. */
    public boolean isRunning() {
        return nodes.stream().allMatch(BigchainDbNode::isRunning);
    }

    /** Starts the stopped processes of all nodes together, and waits until every node responds. */
    public void start(Consumer<String> progress) {
        if (!isRunning()) {
            progress.accept("BigchainDB: starting %d validator%s".formatted(nodes.size(), nodes.size() > 1 ? "s" : ""));
        }
        nodes.forEach(BigchainDbNode::startDatabase);
        nodes.forEach(BigchainDbNode::startBigchainDb);
        nodes.forEach(BigchainDbNode::startTendermint);
        nodes.forEach(node -> node.awaitReady(READY_TIMEOUT));
    }

    /** Stops all processes gracefully. The data is retained, and {@link #start} resumes from it. */
    public void stop() {
        nodes.forEach(BigchainDbNode::stop);
    }

    /** Kills all processes immediately. */
    public void kill() {
        nodes.forEach(BigchainDbNode::kill);
    }
}
