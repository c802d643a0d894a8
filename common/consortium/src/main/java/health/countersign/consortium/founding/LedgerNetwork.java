package health.countersign.consortium.founding;

import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.ledger.tendermint.TendermintRpcClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A new network of BigchainDB nodes with equal voting power. Equal networks produce identical genesis files, so each
 * operator can generate that file on its own machine.
 *
 * @param chainId Tendermint's chain id
 * @param created the time of the first block, in whole seconds; nodes do not start before that time
 * @param nodes the nodes, sorted by name
 */
public record LedgerNetwork(String chainId, Instant created, List<LedgerNode> nodes) {
    /**
     * Tendermint's default. A node that joins later needs less than a third of the total, which a power of 1 prevents.
     */
    private static final String VOTING_POWER = "10";

    private static final int MAX_CHAIN_PREFIX_LENGTH = 41;
    private static final int CHAIN_SUFFIX_BYTES = 4;

    /** The defaults of Tendermint 0.31 (types/params.go), which encodes 64-bit numbers as strings. */
    private static final Map<String, Object> CONSENSUS_PARAMETERS = Map.of(
            "block", Map.of("max_bytes", "22020096", "max_gas", "-1", "time_iota_ms", "1000"),
            "evidence", Map.of("max_age", "100000"),
            "validator", Map.of("pub_key_types", List.of("ed25519")));

    public LedgerNetwork {
        created = created.truncatedTo(ChronoUnit.SECONDS);
        nodes = nodes.stream().sorted(Comparator.comparing(LedgerNode::name)).toList();
        requireDistinct(nodes, "name", LedgerNode::name);
        requireDistinct(nodes, "validator key", LedgerNode::validatorKey);
        requireDistinct(nodes, "node id", LedgerNode::id);
        requireDistinct(nodes, "address", node -> node.address().toLowerCase(Locale.ROOT));
    }

    private static void requireDistinct(List<LedgerNode> nodes, String field, Function<LedgerNode, Object> value) {
        Map<Object, LedgerNode> seen = new HashMap<>();
        for (LedgerNode node : nodes) {
            LedgerNode other = seen.put(value.apply(node), node);
            if (other != null) {
                throw new IllegalArgumentException(
                        "the ledger nodes %s and %s have the same %s".formatted(other.name(), node.name(), field));
            }
        }
    }

    /** Returns a chain id with a random suffix, so that votes from one network are never valid in another. */
    public static String newChainId(String consortium) {
        return consortium.substring(0, Math.min(consortium.length(), MAX_CHAIN_PREFIX_LENGTH)) + "-"
                + HexFormat.of().formatHex(Bytes.random(CHAIN_SUFFIX_BYTES).array());
    }

    /** Returns the content of Tendermint's {@code genesis.json}. */
    public byte[] genesis() {
        return CanonicalJson.bytes(Map.of(
                "genesis_time",
                created.toString(),
                "chain_id",
                chainId,
                "consensus_params",
                CONSENSUS_PARAMETERS,
                "validators",
                nodes.stream().map(LedgerNetwork::validator).toList(),
                "app_hash",
                ""));
    }

    private static Map<String, Object> validator(LedgerNode node) {
        return Map.of(
                "name", node.name(),
                "pub_key", TendermintKeyFile.publicKeyTree(node.validatorKey()),
                "power", VOTING_POWER);
    }

    /** Returns the content of {@code peers.txt}, which has one line for each node. */
    public String peers() {
        return nodes.stream().map(node -> node.peer() + "\n").collect(Collectors.joining());
    }

    /**
     * Returns the chain id and the validator keys with which the proofs in packs are verified.
     *
     * @throws IllegalArgumentException if the chain id or the number of nodes is invalid
     */
    public BlockchainTrustAnchor trustAnchor() {
        return TendermintRpcClient.chain(genesis());
    }

    /** Describes how many nodes may fail. A block needs the votes of more than two thirds of the nodes. */
    public String describeFaultTolerance() {
        int tolerated = (nodes.size() - 1) / 3;
        return tolerated == 0
                ? "The ledger commits nothing while any node is down; it needs 4 nodes to tolerate one failure"
                : "The ledger tolerates the failure of %d of its %d nodes".formatted(tolerated, nodes.size());
    }
}
