package health.countersign.bigchaindb;

import health.countersign.ledger.BigchainDbSettings.Node;
import health.countersign.processes.TestPrerequisiteCheck;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A ledger of real nodes that run as local processes. */
record NetworkUnderTest(BigchainDbNetwork network) implements LedgerUnderTest {

    static NetworkUnderTest start(Path directory, int validators) {
        TestPrerequisiteCheck.require(NodePrograms.missing());
        NodePrograms programs = NodePrograms.install(System.out::println);
        return new NetworkUnderTest(
                BigchainDbNetwork.start(NetworkSettings.of(directory, validators), programs, System.out::println));
    }

    @Override
    public List<Node> nodes() {
        return network.nodes().stream()
                .map(node -> new Node(node.api(), node.stream()))
                .toList();
    }

    @Override
    public Optional<URI> rpc() {
        return Optional.of(network.node(0).rpc());
    }

    @Override
    public void stop(int howMany) {
        network.nodes().subList(0, howMany).forEach(BigchainDbNode::kill);
    }

    @Override
    public void restoreOne() {
        network.nodes().stream().filter(node -> !node.isRunning()).findFirst().ifPresent(BigchainDbNode::start);
    }

    @Override
    public void restore() {
        network.start(line -> {});
    }
}
