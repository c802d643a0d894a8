package health.countersign.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Parses a spending condition from a transaction's {@code condition.details} JSON. It enforces the limits on nesting
 * depth and number of keys while it parses.
 */
final class SpendingConditionParser {
    private static final Set<String> KEY_FIELDS = Set.of("type", "public_key");
    private static final Set<String> THRESHOLD_FIELDS = Set.of("type", "threshold", "subconditions");

    private int leaves;

    SpendingCondition read(Object details, int depth) {
        if (!(details instanceof Map<?, ?> map)) {
            throw new IllegalArgumentException("a transaction's 'condition.details' must be a JSON object");
        }
        if (SpendingCondition.ED25519.equals(map.get("type")) && map.keySet().equals(KEY_FIELDS)) {
            return key(map.get("public_key"));
        }
        if (SpendingCondition.THRESHOLD.equals(map.get("type")) && map.keySet().equals(THRESHOLD_FIELDS)) {
            return threshold(map, depth + 1);
        }
        throw new IllegalArgumentException(
                "a transaction's 'condition.details' has an unsupported type, or the wrong fields for its type");
    }

    private SpendingCondition key(Object publicKey) {
        leaves++;
        if (leaves > SpendingCondition.MAX_LEAVES) {
            throw new IllegalArgumentException("the transaction's spending condition exceeds the limit of %d keys"
                    .formatted(SpendingCondition.MAX_LEAVES));
        }
        if (!(publicKey instanceof String text)) {
            throw new IllegalArgumentException("'public_key' in a condition must be a string");
        }
        return new SpendingCondition.Key(text);
    }

    private SpendingCondition threshold(Map<?, ?> map, int depth) {
        if (depth > SpendingCondition.MAX_DEPTH) {
            throw new IllegalArgumentException(
                    ("the transaction's spending condition nests threshold (m-of-n) conditions more than %d"
                                    + " levels deep")
                            .formatted(SpendingCondition.MAX_DEPTH));
        }
        if (!(map.get("threshold") instanceof Long needed) || !(map.get("subconditions") instanceof List<?> subs)) {
            throw new IllegalArgumentException(
                    "a threshold condition must have an integer 'threshold' and a 'subconditions' array");
        }
        if (needed < 1 || needed > subs.size()) {
            throw new IllegalArgumentException("threshold %d must be between 1 and the number of subconditions (%d)"
                    .formatted(needed, subs.size()));
        }
        List<SpendingCondition> of = new ArrayList<>(subs.size());
        for (Object sub : subs) {
            of.add(read(sub, depth));
        }
        return new SpendingCondition.Threshold(needed.intValue(), of);
    }
}
