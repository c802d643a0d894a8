package health.countersign.domain;

import java.util.List;

/** Merkle tree hashing as in RFC 6962 section 2.1: leaf = H(0x00 ‖ item), node = H(0x01 ‖ left ‖ right). */
public final class MerkleTree {
    private static final byte[] LEAF = {0};
    private static final byte[] NODE = {1};

    private MerkleTree() {}

    /** Returns the leaf hash of one item, given as the parts to concatenate. */
    public static Digest leaf(byte[]... parts) {
        byte[][] all = new byte[parts.length + 1][];
        all[0] = LEAF;
        System.arraycopy(parts, 0, all, 1, parts.length);
        return Digest.of(all);
    }

    /** Returns the root hash over one or more leaves. */
    public static Digest root(List<Digest> leaves) {
        if (leaves.size() == 1) {
            return leaves.get(0);
        }
        int split = split(leaves.size());
        return node(root(leaves.subList(0, split)), root(leaves.subList(split, leaves.size())));
    }

    /** Returns the sibling hashes from a leaf up to the root, nearest first (RFC 6962 section 2.1.1). */
    public static List<Digest> path(int index, List<Digest> leaves) {
        return new MerklePathCalculator(leaves).path(index);
    }

    /** Computes the root from one leaf and its path. Rejects a path of the wrong length. */
    public static Digest rootFrom(Digest leaf, int index, int size, List<Digest> path) {
        if (index < 0 || index >= size) {
            throw new IllegalArgumentException(
                    "leaf index %d is out of range for a tree of %d leaves".formatted(index, size));
        }
        if (size == 1) {
            if (!path.isEmpty()) {
                throw new IllegalArgumentException("the Merkle proof has too many hashes for a tree of this size");
            }
            return leaf;
        }
        if (path.isEmpty()) {
            throw new IllegalArgumentException("the Merkle proof has too few hashes for a tree of this size");
        }
        int split = split(size);
        Digest sibling = path.get(path.size() - 1);
        List<Digest> rest = path.subList(0, path.size() - 1);
        return index < split
                ? node(rootFrom(leaf, index, split, rest), sibling)
                : node(sibling, rootFrom(leaf, index - split, size - split, rest));
    }

    private static Digest node(Digest left, Digest right) {
        return Digest.ofBytes(node(left.bytes(), right.bytes()));
    }

    static byte[] node(byte[] left, byte[] right) {
        return Sha256.of(NODE, left, right);
    }

    static int split(int size) {
        return Integer.highestOneBit(size - 1);
    }
}
