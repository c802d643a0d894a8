package health.countersign.ledger.tendermint;

import health.countersign.domain.StrictObjectReader;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Proves that a block is in the blockchain. It also provides the hash needed to prove that a transaction in the block
 * was accepted. All transactions of a block share one such proof.
 *
 * @param header the header of the block
 * @param next the header of the following block, which contains the hash of this block's transaction results
 * @param commit the ledger nodes' signed votes for the following block
 */
public record BlockProof(BlockHeader header, BlockHeader next, BlockCommitVotes commit) {
    /** Parses a proof strictly. Use {@link CommitProofVerifier} to verify it. */
    public static BlockProof of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new BlockProof(
                        fields.object("header", BlockHeader::of),
                        fields.object("next", BlockHeader::of),
                        fields.object("commit", BlockCommitVotes::of)));
    }

    /** Returns the proof as it appears in a pack. */
    public Map<String, Object> tree() {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("header", header.tree());
        tree.put("next", next.tree());
        tree.put("commit", commit.tree());
        return tree;
    }
}
