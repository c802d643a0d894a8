package health.countersign.ledger.tendermint;

import health.countersign.domain.PublicKey;
import health.countersign.domain.Signature;
import health.countersign.domain.SignatureVerifier;
import health.countersign.domain.StrictObjectReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The signed votes (precommits) with which the ledger's nodes finalized a block (Tendermint 0.31,
 * spec/blockchain/blockchain.md, Commit and Vote).
 *
 * @param round the consensus round in which the votes were cast
 * @param parts the number of parts into which Tendermint split the block for transmission
 * @param partsHash the Merkle root of those parts
 * @param votes one element per Tendermint validator, in validator order. An element is empty if its validator did not
 *     vote for this block.
 */
record BlockCommitVotes(long round, long parts, String partsHash, List<Optional<Vote>> votes) {
    private static final long PRECOMMIT = 2;

    BlockCommitVotes {
        ProofFieldParser.nonNegative(round);
        votes = List.copyOf(votes);
    }

    /** One ledger node's vote for a block: its signature and the signed timestamp. */
    record Vote(BlockTime time, Signature signature) {
        private static Optional<Vote> of(Object tree) {
            if (tree == null) {
                return Optional.empty();
            }
            List<?> pair = ProofFieldParser.tuple(tree, 2);
            return Optional.of(new Vote(BlockTime.of(pair.get(0)), new Signature((String) pair.get(1))));
        }

        private List<Object> tree() {
            return List.of(time.tree(), signature.base64());
        }
    }

    static BlockCommitVotes of(Object tree) {
        StrictObjectReader fields = StrictObjectReader.of(tree);
        BlockId parts = fields.object("parts", pair -> {
            List<?> both = ProofFieldParser.tuple(pair, 2);
            return new BlockId("", (Long) both.get(0), (String) both.get(1));
        });
        BlockCommitVotes commit = new BlockCommitVotes(
                fields.integer("round"), parts.parts(), parts.partsHash(), fields.list("votes", Vote::of));
        fields.end();
        return commit;
    }

    Map<String, Object> tree() {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("parts", List.of(parts, partsHash));
        tree.put("round", round);
        List<Object> given = new ArrayList<>();
        votes.forEach(vote -> given.add(vote.map(Vote::tree).orElse(null)));
        tree.put("votes", given);
        return tree;
    }

    /**
     * Returns whether the Tendermint validator at the given index either signed the block correctly or did not vote at
     * all.
     */
    boolean verifies(int validator, PublicKey key, BlockHeader block, SignatureVerifier signatures) {
        return votes.get(validator)
                .map(vote -> signatures.verifies(key, signedBytes(block, vote.time()), vote.signature()))
                .orElse(true);
    }

    /** Returns the bytes that a ledger node signs to vote for the block (Tendermint's CanonicalVote). */
    byte[] signedBytes(BlockHeader block, BlockTime time) {
        BlockId id = new BlockId(block.hash().hex(), parts, partsHash);
        byte[] vote = new AminoEncoder()
                .varint(1, PRECOMMIT)
                .fixed64(2, block.height())
                .fixed64(3, round)
                .bytes(4, id.canonical())
                .bytes(5, time.encoded())
                .bytes(6, block.chain().getBytes(StandardCharsets.UTF_8))
                .array();
        return AminoEncoder.delimited(vote);
    }
}
