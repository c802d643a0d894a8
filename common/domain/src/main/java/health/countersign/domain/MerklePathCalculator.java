package health.countersign.domain;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** A {@link MerkleTree} that retains its nodes, so that the paths of many leaves can be computed without rehashing. */
public final class MerklePathCalculator {
    private static final int HASH_BYTES = 32;

    private final int leaves;
    /**
     * The hashes of all nodes from left to right: leaves have even positions, and each inner node lies between its two
     * subtrees. One array takes a third of the memory that node objects would.
     */
    private final byte[] nodes;

    /** Builds the tree over one or more leaves. */
    public MerklePathCalculator(List<Digest> leaves) {
        this.leaves = leaves.size();
        this.nodes = new byte[(2 * leaves.size() - 1) * HASH_BYTES];
        build(leaves, 0, leaves.size());
    }

    private byte[] build(List<Digest> all, int from, int size) {
        int split = size == 1 ? 0 : MerkleTree.split(size);
        byte[] hash = size == 1
                ? all.get(from).bytes()
                : MerkleTree.node(build(all, from, split), build(all, from + split, size - split));
        System.arraycopy(hash, 0, nodes, offset(from, size), HASH_BYTES);
        return hash;
    }

    /** Returns the offset of the root of the subtree over {@code size} leaves, starting at the leaf {@code from}. */
    private static int offset(int from, int size) {
        return (size == 1 ? 2 * from : 2 * (from + MerkleTree.split(size)) - 1) * HASH_BYTES;
    }

    private Digest subtree(int from, int size) {
        int offset = offset(from, size);
        return Digest.ofBytes(Arrays.copyOfRange(nodes, offset, offset + HASH_BYTES));
    }

    public int leafCount() {
        return leaves;
    }

    public Digest root() {
        return subtree(0, leaves);
    }

    /** Returns the sibling hashes from a leaf up to the root, like {@link MerkleTree#path}. */
    public List<Digest> path(int index) {
        Deque<Digest> path = new ArrayDeque<>();
        int from = 0;
        for (int size = leaves; size > 1; ) {
            int split = MerkleTree.split(size);
            boolean left = index < from + split;
            path.addFirst(left ? subtree(from + split, size - split) : subtree(from, split));
            from = left ? from : from + split;
            size = left ? split : size - split;
        }
        return List.copyOf(path);
    }
}
