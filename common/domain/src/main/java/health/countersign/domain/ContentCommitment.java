package health.countersign.domain;

import java.util.List;

/**
 * Computes the commitment, the hash that binds a change's header to its content. The hash input is the root of the
 * content's Merkle tree and the number of leaves. The number of leaves is included because a Merkle path could
 * otherwise also be valid at another position in a larger tree. An attacker could then pass off a leaf as a different
 * field, or as part of a different resource.
 */
public final class ContentCommitment {
    private ContentCommitment() {}

    /**
     * Computes the commitment (content hash) of a change from the hashes of all its Merkle tree leaves. The list must
     * be in order and not empty.
     */
    public static Digest of(List<Digest> leaves) {
        return of(leaves.size(), MerkleTree.root(leaves));
    }

    /**
     * Computes the commitment (content hash) from a Merkle tree's leaf count and root. It is the SHA-256 of {@code
     * [leaves, root]}, encoded with the domain separation label {@code commitment}.
     */
    public static Digest of(int leaves, Digest root) {
        return Digest.of(SigningDomain.COMMITMENT.bytes(List.of((long) leaves, root.hex())));
    }
}
