package health.countersign.ledger.tendermint;

import health.countersign.domain.Digest;
import health.countersign.domain.MerkleTree;
import health.countersign.domain.StrictObjectReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A Tendermint block header. The block's hash is the Merkle root of the header's fields (Tendermint 0.31,
 * spec/blockchain/blockchain.md, Header).
 */
public final class BlockHeader {
    private static final int HASH_BYTES = 32;
    private static final int ADDRESS_BYTES = 20;

    private final Map<String, Object> tree;
    private final String chain;
    private final long height;
    private final Instant time;
    private final long transactions;
    private final BlockId previous;
    private final Digest hash;

    private BlockHeader(Object tree) {
        StrictObjectReader fields = StrictObjectReader.of(tree);
        List<byte[]> items = new ArrayList<>();
        List<?> version = fields.object("version", pair -> ProofFieldParser.tuple(pair, 2));
        items.add(new AminoEncoder()
                .varint(1, ProofFieldParser.nonNegative((Long) version.get(0)))
                .varint(2, ProofFieldParser.nonNegative((Long) version.get(1)))
                .array());
        chain = fields.string("chain_id");
        items.add(AminoEncoder.text(chain));
        height = number(fields, "height", items);
        BlockTime blockTime = fields.object("time", BlockTime::of);
        items.add(blockTime.encoded());
        time = blockTime.instant();
        transactions = number(fields, "num_txs", items);
        number(fields, "total_txs", items);
        previous = fields.object("last_block_id", BlockId::of);
        items.add(previous.encoded());
        for (String name :
                List.of("last_commit_hash", "data_hash", "validators_hash", "next_validators_hash", "consensus_hash")) {
            items.add(AminoEncoder.item(fields.value(name, hex -> ProofFieldParser.hex(hex, HASH_BYTES))));
        }
        items.add(AminoEncoder.item(fields.value("app_hash", BlockHeader::anyHex)));
        items.add(AminoEncoder.item(fields.value("last_results_hash", hex -> ProofFieldParser.hex(hex, HASH_BYTES))));
        items.add(AminoEncoder.item(fields.value("evidence_hash", hex -> ProofFieldParser.hex(hex, HASH_BYTES))));
        items.add(AminoEncoder.item(fields.value("proposer_address", hex -> ProofFieldParser.hex(hex, ADDRESS_BYTES))));
        fields.end();
        this.tree = copy(tree);
        this.hash = MerkleTree.root(items.stream().map(MerkleTree::leaf).toList());
    }

    /**
     * Parses a header strictly.
     *
     * @throws health.countersign.domain.MalformedException if the tree is not a valid header
     */
    public static BlockHeader of(Object tree) {
        return new BlockHeader(tree);
    }

    /**
     * Decodes a hex string of any length. This is needed for the application hash in a block header, whose length
     * Tendermint does not prescribe. In BigchainDB, that hash has 64 characters.
     */
    private static byte[] anyHex(String hex) {
        return ProofFieldParser.hex(hex, hex.length() / 2);
    }

    private static long number(StrictObjectReader fields, String name, List<byte[]> items) {
        long value = fields.integer(name);
        if (value < 0) {
            throw fields.malformed(name, "'" + name + "' must not be negative");
        }
        items.add(AminoEncoder.uvarint(value));
        return value;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> copy(Object tree) {
        return Map.copyOf((Map<String, Object>) tree);
    }

    /** Returns the header as a JSON tree, in the form in which a block proof contains it. */
    public Map<String, Object> tree() {
        return tree;
    }

    public String chain() {
        return chain;
    }

    public long height() {
        return height;
    }

    /** Returns the block's creation time, as agreed by the ledger's nodes. */
    public Instant time() {
        return time;
    }

    /** Returns the number of transactions in the block. */
    public long transactions() {
        return transactions;
    }

    /** Returns the id of the previous block. */
    BlockId previous() {
        return previous;
    }

    /** Returns the value of the named hash field of this header, as hex digits. The string may be empty. */
    String hash(String name) {
        return (String) tree.get(name);
    }

    /** Returns the header hash, which identifies the block. */
    public Digest hash() {
        return hash;
    }
}
