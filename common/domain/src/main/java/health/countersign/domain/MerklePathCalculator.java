package health.countersign.domain;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A {@link MerkleTree} that retains its nodes, so that the paths of many leaves can be computed without rehashing. */
public final class MerklePathCalculator {
    /** A tree node. The children of a leaf are null. */
    private record Node(Bytes hash, int leaves, Node left, Node right) {
        Digest digest() {
            return Digest.ofBytes(hash.array());
        }
    }

    private final Node top;

    /** Builds the tree over one or more leaves. */
    public MerklePathCalculator(List<Digest> leaves) {
        this.top = node(leaves, 0, leaves.size());
    }

    private static Node node(List<Digest> leaves, int from, int size) {
        if (size == 1) {
            return new Node(Bytes.of(leaves.get(from).bytes()), 1, null, null);
        }
        int split = MerkleTree.split(size);
        Node left = node(leaves, from, split);
        Node right = node(leaves, from + split, size - split);
        return new Node(
                Bytes.of(MerkleTree.node(left.hash().array(), right.hash().array())), size, left, right);
    }

    public Digest root() {
        return top.digest();
    }

    /** Returns the sibling hashes from a leaf up to the root, like {@link MerkleTree#path}. */
    public List<Digest> path(int index) {
        Deque<Digest> path = new ArrayDeque<>();
        int offset = index;
        for (Node node = top; node.leaves() > 1; ) {
            int split = node.left().leaves();
            boolean left = offset < split;
            path.addFirst(left ? node.right().digest() : node.left().digest());
            offset = left ? offset : offset - split;
            node = left ? node.left() : node.right();
        }
        return List.copyOf(path);
    }
}
