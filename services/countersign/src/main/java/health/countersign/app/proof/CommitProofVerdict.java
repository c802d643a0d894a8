package health.countersign.app.proof;

import java.util.List;
import java.util.Map;

/**
 * The result of requiring proof that the ledger committed the changes in a pack.
 *
 * @param hasBlocks whether the pack has at least one valid ledger block
 * @param proven the number of changes that are proven to be in a valid block
 * @param changes the number of valid changes to the verified cards
 */
public record CommitProofVerdict(boolean hasBlocks, long proven, long changes) {
    private static final String FLAW = "commit-unproven, the pack does not prove that the ledger committed its changes";

    boolean isValid() {
        return hasBlocks && proven == changes;
    }

    List<String> lines() {
        String summary =
                "commit proof: %s, %,d of %,d changes".formatted(isValid() ? "valid" : "INVALID", proven, changes);
        return isValid() ? List.of(summary) : List.of(summary, "  " + FLAW);
    }

    Map<String, Object> tree() {
        return Map.of("stands", isValid(), "proven", proven, "changes", changes);
    }
}
