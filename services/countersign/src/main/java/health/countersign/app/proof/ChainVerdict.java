package health.countersign.app.proof;

import java.util.Map;

/**
 * By which chain's validators the transactions must be committed.
 *
 * @param validators how many the latest version names
 * @param changed whether some version names other ones
 * @param blocks of the pack that are shown to be in the chain
 */
public record ChainVerdict(String chain, long validators, boolean changed, long blocks) {
    /** As a person reads it. */
    String line() {
        return "ledger %s: %,d valid blocks, signed by more than two thirds of %s"
                .formatted(
                        chain,
                        blocks,
                        changed ? "the validators of their time" : "%,d validators".formatted(validators));
    }

    Map<String, Object> tree() {
        return Map.of("chain", chain, "validators", validators, "blocks", blocks);
    }
}
