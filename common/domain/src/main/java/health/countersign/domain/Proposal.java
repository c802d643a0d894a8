package health.countersign.domain;

/**
 * A change that is waiting for enough approvals. It consists of the change's header and the author's signature over the
 * header.
 */
public final class Proposal {

    private final ChangeId id;
    private final Header header;
    private final Signature signature;

    /** Creates a proposal and computes its id, which is the hash of the header. */
    public Proposal(Header header, Signature signature) {
        this.id = ChangeId.of(header);
        this.header = header;
        this.signature = signature;
    }

    /** Returns the bytes that the author signs. */
    public static byte[] signedBytes(Header header) {
        return SigningDomain.PROPOSAL.bytes(header.tree());
    }

    public ChangeId id() {
        return id;
    }

    public Header header() {
        return header;
    }

    public Signature signature() {
        return signature;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Proposal proposal && id.equals(proposal.id) && signature.equals(proposal.signature);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return "proposal " + id;
    }
}
