package health.countersign.ledger.tendermint;

import java.util.List;

/**
 * Identifies a Tendermint block. Blocks are transmitted in parts, so the id has the number of parts and their Merkle
 * root in addition to the header hash. The first block's reference to its predecessor has only empty fields.
 */
record BlockId(String hash, long parts, String partsHash) {
    private static final int HASH_BYTES = 32;

    BlockId {
        ProofFieldParser.hex(hash, HASH_BYTES);
        ProofFieldParser.nonNegative(parts);
        ProofFieldParser.hex(partsHash, HASH_BYTES);
    }

    static BlockId of(Object tree) {
        List<?> triple = ProofFieldParser.tuple(tree, 3);
        return new BlockId((String) triple.get(0), (Long) triple.get(1), (String) triple.get(2));
    }

    /** Encodes this id as it appears in a block header, with the number of block parts before their hash. */
    byte[] encoded() {
        byte[] header =
                new AminoEncoder().varint(1, parts).bytes(2, hex(partsHash)).array();
        return new AminoEncoder().bytes(1, hex(hash)).bytes(2, header).array();
    }

    /**
     * Encodes this id as it appears in a signed vote (Tendermint's CanonicalBlockID), with the hash of the block parts
     * before their number.
     */
    byte[] canonical() {
        byte[] header =
                new AminoEncoder().bytes(1, hex(partsHash)).varint(2, parts).array();
        return new AminoEncoder().bytes(1, hex(hash)).bytes(2, header).array();
    }

    private static byte[] hex(String hash) {
        return ProofFieldParser.hex(hash, HASH_BYTES);
    }
}
