package health.countersign.app.submit;

import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.ScratchSpace;

/** A union-find structure over positive numbers, stored on disk. Initially, each number is a set of its own. */
final class DisjointSets {
    private final MappedLongArray parents;

    DisjointSets(ScratchSpace space) {
        this.parents = space.newArray();
    }

    /** Returns the representative of a number's set. */
    synchronized long find(long number) {
        long root = number;
        while (parents.isSet(root)) {
            root = parents.get(root);
        }
        long node = number;
        while (node != root) {
            long parent = parents.get(node);
            if (parent != root) {
                parents.set(node, root);
            }
            node = parent;
        }
        return root;
    }

    /** Joins two sets. The representative of {@code into} represents the result. */
    synchronized void join(long number, long into) {
        long root = find(number);
        long newRoot = find(into);
        if (root != newRoot) {
            parents.set(root, newRoot);
        }
    }
}
