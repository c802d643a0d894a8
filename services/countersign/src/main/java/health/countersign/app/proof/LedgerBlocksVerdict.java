package health.countersign.app.proof;

import java.util.Map;

/**
 * The result of checking that the ledger's Tendermint validators (its nodes) signed the blocks in a pack.
 *
 * @param validators the number of Tendermint validators in the latest consortium version
 * @param changed whether any consortium version lists different Tendermint validators
 * @param blocks the number of the pack's blocks that are proven to be on the ledger
 */
public record LedgerBlocksVerdict(String chain, long validators, boolean changed, long blocks) {
    /** Returns the line for the text report. */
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
