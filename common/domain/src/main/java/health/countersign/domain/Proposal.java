package health.countersign.domain;

/**
 * A change that is waiting for enough approvals. It consists of the change's header and the author's signature over the
 * header.
 */
public record Proposal(ChangeId id, Header header, Signature signature) {
    public Proposal {
        if (!id.equals(ChangeId.of(header))) {
            throw new IllegalArgumentException("a change id must be the hash of the change's header");
        }
    }

    public Proposal(Header header, Signature signature) {
        this(ChangeId.of(header), header, signature);
    }

    /** Returns the bytes that the author signs. */
    public static byte[] signedBytes(Header header) {
        return SigningDomain.PROPOSAL.bytes(header.tree());
    }
}
