package health.countersign.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The condition that a transaction must meet to spend an output. It requires either a signature by one key, or a
 * minimum number (a threshold) of nested conditions. BigchainDB calls it a crypto-condition.
 */
public sealed interface SpendingCondition {
    /**
     * The maximum depth to which m-of-n (threshold) conditions may be nested. The limit applies both to conditions that
     * we create and to those that we read.
     */
    int MAX_DEPTH = 3;

    /** The maximum number of keys in one condition. */
    int MAX_LEAVES = 64;

    String ED25519 = "ed25519-sha-256";
    String THRESHOLD = "threshold-sha-256";

    /** Requires a signature by the given Ed25519 key, which is encoded in base 58. */
    record Key(String publicKey) implements SpendingCondition {
        public Key {
            Base58.decodeKey(publicKey);
        }

        @Override
        public Map<String, Object> details() {
            return Map.of("public_key", publicKey, "type", ED25519);
        }
    }

    /** A condition that is met when at least {@code threshold} of its subconditions are met. */
    record Threshold(int threshold, List<SpendingCondition> of) implements SpendingCondition {
        public Threshold {
            of = List.copyOf(of);
            if (threshold < 1 || threshold > of.size()) {
                throw new IllegalArgumentException("threshold %d must be between 1 and the number of subconditions (%d)"
                        .formatted(threshold, of.size()));
            }
        }

        @Override
        public Map<String, Object> details() {
            List<?> subconditions = of.stream().map(SpendingCondition::details).toList();
            return Map.of("subconditions", subconditions, "threshold", (long) threshold, "type", THRESHOLD);
        }
    }

    /** Returns the JSON for a transaction's {@code condition.details}. */
    Map<String, Object> details();

    /**
     * Returns the value of {@code condition.uri}: a named-information URI (RFC 6920) with this condition's hash and
     * verification cost.
     */
    default String uri() {
        return CryptoConditionCodec.fingerprint(this).uri();
    }

    /** Returns all public keys in this condition and its nested conditions, in order and including duplicates. */
    default List<String> keys() {
        if (this instanceof Key key) {
            return List.of(key.publicKey());
        }
        List<String> keys = new ArrayList<>();
        for (SpendingCondition sub : ((Threshold) this).of()) {
            keys.addAll(sub.keys());
        }
        return List.copyOf(keys);
    }

    /**
     * Returns how deeply m-of-n (threshold) conditions are nested in this condition. The depth of a single-key
     * condition is 0.
     */
    default int depth() {
        return this instanceof Threshold threshold
                ? 1
                        + threshold.of().stream()
                                .mapToInt(SpendingCondition::depth)
                                .max()
                                .orElse(0)
                : 0;
    }

    /**
     * Parses {@code condition.details}.
     *
     * @throws IllegalArgumentException if the structure is invalid, thresholds are nested more than 3 deep, or there
     *     are more than 64 keys
     */
    static SpendingCondition of(Object details) {
        return new SpendingConditionParser().read(details, 0);
    }
}
