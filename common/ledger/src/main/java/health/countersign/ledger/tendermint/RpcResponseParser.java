package health.countersign.ledger.tendermint;

import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.BlockchainTrustAnchor.Validator;
import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.domain.PublicKey;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Converts responses of Tendermint's RPC (0.31, rpc/core) to the proof format. The RPC encodes numbers as strings.
 */
final class RpcResponseParser {
    private static final int ADDRESS_BYTES = 20;

    private RpcResponseParser() {}

    /** Returns the {@code result} field of a response. */
    static Map<?, ?> result(Object response) {
        return (Map<?, ?>) ((Map<?, ?>) response).get("result");
    }

    static Map<?, ?> at(Map<?, ?> map, String... path) {
        Map<?, ?> found = map;
        for (String name : path) {
            found = (Map<?, ?>) found.get(name);
        }
        return found;
    }

    /**
     * Builds the proof for a block from two {@code /commit} responses: one for that block and one for the next block.
     */
    static BlockProof block(Map<?, ?> commit, Map<?, ?> next) {
        return new BlockProof(
                BlockHeader.of(header(at(commit, "signed_header", "header"))),
                BlockHeader.of(header(at(next, "signed_header", "header"))),
                BlockCommitVotes.of(votes(at(next, "signed_header", "commit"))));
    }

    private static Map<String, Object> header(Map<?, ?> json) {
        Map<String, Object> header = new LinkedHashMap<>();
        json.forEach((name, value) -> header.put((String) name, value(value)));
        for (String number : List.of("height", "num_txs", "total_txs")) {
            header.put(number, Long.valueOf((String) json.get(number)));
        }
        header.put("chain_id", json.get("chain_id"));
        Map<?, ?> version = at(json, "version");
        header.put("version", List.of(number(version, "block"), number(version, "app")));
        header.put("time", time((String) json.get("time")));
        Map<?, ?> last = at(json, "last_block_id");
        Map<?, ?> parts = at(last, "parts");
        header.put("last_block_id", List.of(value(last.get("hash")), number(parts, "total"), value(parts.get("hash"))));
        return header;
    }

    private static Object value(Object json) {
        return json instanceof String text ? text.toLowerCase(Locale.ROOT) : json;
    }

    private static long number(Map<?, ?> map, String name) {
        return Long.parseLong((String) map.get(name));
    }

    private static List<Object> time(String json) {
        Instant time = Instant.parse(json);
        return List.of(time.getEpochSecond(), (long) time.getNano());
    }

    private static Map<String, Object> votes(Map<?, ?> commit) {
        Map<?, ?> block = at(commit, "block_id");
        List<Object> votes = new ArrayList<>();
        long round = 0;
        for (Object each : (List<?>) commit.get("precommits")) {
            Map<?, ?> vote = (Map<?, ?>) each;
            boolean isForBlock = vote != null && block.equals(vote.get("block_id"));
            votes.add(isForBlock ? vote(vote) : null);
            round = isForBlock ? number(vote, "round") : round;
        }
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put(
                "parts",
                List.of(
                        number(at(block, "parts"), "total"),
                        value(at(block, "parts").get("hash"))));
        tree.put("round", round);
        tree.put("votes", votes);
        return tree;
    }

    private static List<Object> vote(Map<?, ?> vote) {
        byte[] signature = Base64.getDecoder().decode((String) vote.get("signature"));
        return List.of(time((String) vote.get("timestamp")), Bytes.of(signature).base64());
    }

    /** Returns the raw transactions in a {@code /block} response. */
    static List<String> transactions(Map<?, ?> block) {
        List<?> json = (List<?>) at(block, "block", "data").get("txs");
        return json == null
                ? List.of()
                : json.stream()
                        .map(raw -> new String(Base64.getDecoder().decode((String) raw), StandardCharsets.UTF_8))
                        .toList();
    }

    /**
     * Returns the result of each transaction in a {@code /block_results} response. Omitted fields are zero or empty.
     */
    static List<TransactionProof.Result> results(Map<?, ?> results) {
        List<TransactionProof.Result> read = new ArrayList<>();
        Object json = at(results, "results").get("DeliverTx");
        for (Object each : json == null ? List.of() : (List<?>) json) {
            Map<?, ?> result = each == null ? Map.of() : (Map<?, ?>) each;
            long code = result.get("code") == null
                    ? 0
                    : Long.parseLong(result.get("code").toString());
            String data = result.get("data") == null ? "" : (String) result.get("data");
            read.add(new TransactionProof.Result(
                    code, Bytes.of(Base64.getDecoder().decode(data))));
        }
        return read;
    }

    /**
     * Parses the chain id and the Tendermint validators from a genesis file. The validators are sorted by address,
     * which is the order that blocks use.
     */
    static BlockchainTrustAnchor chain(Map<?, ?> genesis) {
        List<Validator> validators = new ArrayList<>();
        for (Object each : (List<?>) genesis.get("validators")) {
            Map<?, ?> validator = (Map<?, ?>) each;
            byte[] key =
                    Base64.getDecoder().decode((String) at(validator, "pub_key").get("value"));
            validators.add(new Validator(PublicKey.of(key), number(validator, "power")));
        }
        validators.sort(Comparator.comparing(RpcResponseParser::address, Arrays::compareUnsigned));
        return new BlockchainTrustAnchor((String) genesis.get("chain_id"), validators);
    }

    /** Returns a Tendermint validator's address: the first 20 bytes of the SHA-256 of its public key. */
    private static byte[] address(Validator validator) {
        return Arrays.copyOf(Digest.of(validator.key().bytes()).bytes(), ADDRESS_BYTES);
    }
}
