package health.countersign.bigchaindb;

import health.countersign.processes.CommandRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.function.Uncheck;

/** The Tendermint home directory of one node, with its keys, genesis file, configuration and copy of the chain. */
record TendermintHome(Path directory) {
    static TendermintHome of(Path node) {
        return new TendermintHome(node.resolve("tendermint"));
    }

    /** Generates Tendermint's signing keys in each node's directory, and one genesis file that all nodes share. */
    static void create(Path tendermint, Path network, List<Path> nodes) {
        Path generated = network.resolve("genesis");
        CommandRunner.run(
                network,
                tendermint.toString(),
                "testnet",
                "--v",
                String.valueOf(nodes.size()),
                "--populate-persistent-peers=false",
                "--o",
                generated.toString());
        Uncheck.run(() -> {
            for (int i = 0; i < nodes.size(); i++) {
                Files.createDirectories(nodes.get(i));
                Files.move(generated.resolve("node" + i), of(nodes.get(i)).directory);
            }
            Files.delete(generated);
        });
    }

    /** Returns Tendermint's genesis file, which contains the chain id and the nodes' keys. */
    byte[] genesis() {
        return Uncheck.apply(Files::readAllBytes, directory.resolve("config/genesis.json"));
    }

    /** Returns the id by which peers identify the node. */
    String nodeId(Path tendermint) {
        return CommandRunner.run(directory, tendermint.toString(), "show_node_id", "--home", directory.toString());
    }

    /**
     * Configures {@code config.toml} for a node whose peers run on the same machine.
     *
     * @param peers the {@code id@host:port} addresses of the other validators
     */
    void configure(NodePorts ports, List<String> peers) {
        edit(Map.of(
                "proxy_app",
                quoted(tcp(ports.abci())),
                "rpc.laddr",
                quoted(tcp(ports.rpc())),
                "p2p.laddr",
                quoted(tcp(ports.peers())),
                "p2p.persistent_peers",
                quoted(String.join(",", peers)),
                "p2p.addr_book_strict",
                "false",
                "p2p.allow_duplicate_ip",
                "true",
                "p2p.pex",
                "false",
                "consensus.create_empty_blocks",
                "false",
                "consensus.skip_timeout_commit",
                "true"));
    }

    private void edit(Map<String, String> settings) {
        Path file = directory.resolve("config/config.toml");
        List<String> edited = new ArrayList<>();
        String section = "";
        int replaced = 0;
        for (String line : Uncheck.get(() -> Files.readAllLines(file))) {
            if (line.startsWith("[")) {
                section = line.substring(1, line.indexOf(']')) + ".";
            }
            String key = line.split(" = ", 2)[0];
            String value = settings.get(section + key);
            replaced += value == null ? 0 : 1;
            edited.add(value == null ? line : key + " = " + value);
        }
        if (replaced != settings.size()) {
            throw new IllegalStateException(
                    "the Tendermint configuration file %s lacks at least one of these expected settings: %s"
                            .formatted(file, settings.keySet()));
        }
        Uncheck.run(() -> Files.write(file, edited));
    }

    private static String tcp(int port) {
        return "tcp://%s:%d".formatted(BigchainDbNode.LOOPBACK, port);
    }

    private static String quoted(String text) {
        return '"' + text + '"';
    }
}
