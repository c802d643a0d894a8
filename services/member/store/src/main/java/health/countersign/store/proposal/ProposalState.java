package health.countersign.store.proposal;

import java.util.Locale;

/** The state of a proposal, as known to this organization. */
public enum ProposalState {
    /** This organization has signed the proposal, but has not seen it in Kafka yet. */
    SUBMITTED,
    /** The proposal is in Kafka and is waiting for enough approvals. */
    PENDING,
    /** The validator reports that the change has enough approvals. It still has to be sealed and committed. */
    ENDORSED,
    /** The change is on the ledger and is valid. */
    COMMITTED,
    REJECTED,
    EXPIRED;

    private final String wire = name().toLowerCase(Locale.ROOT);

    static ProposalState of(String wire) {
        return valueOf(wire.toUpperCase(Locale.ROOT));
    }

    public String wire() {
        return wire;
    }

    /** Returns whether the state is terminal. */
    public boolean isFinal() {
        return this == COMMITTED || this == REJECTED || this == EXPIRED;
    }

    /**
     * Returns whether other changes are allowed to depend on the proposal. This is true in the states {@code PENDING},
     * {@code ENDORSED} and {@code COMMITTED}.
     */
    public boolean isKnown() {
        return this == PENDING || this == ENDORSED || this == COMMITTED;
    }
}
