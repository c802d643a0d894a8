package health.countersign.ledger;

/**
 * Thrown when this program cannot interpret a transaction. Processing of the lane must stop instead of skipping the
 * transaction.
 */
public final class UnsupportedTransactionException extends IllegalStateException {
    private final boolean early;

    private UnsupportedTransactionException(LedgerViolation reason) {
        super(reason.description());
        this.early = reason.equals(LedgerViolation.EPOCH_EARLY);
    }

    static UnsupportedTransactionException early() {
        return new UnsupportedTransactionException(LedgerViolation.EPOCH_EARLY);
    }

    static UnsupportedTransactionException unknownFeature() {
        return new UnsupportedTransactionException(LedgerViolation.UNKNOWN_FORM);
    }

    /**
     * Returns whether a retry can succeed. It can if the transaction starts an epoch that has not been read from lane 0
     * yet. It cannot if the transaction needs a newer version of this program.
     */
    public boolean isEarly() {
        return early;
    }

    /**
     * Converts this exception to a violation for a verification report. Call it only after all of lane 0 has been read.
     * New epochs start on lane 0, so an earlier call could report a valid epoch as unknown.
     */
    public LedgerViolation violation() {
        return early ? LedgerViolation.EPOCH_EARLY : LedgerViolation.UNKNOWN_FORM;
    }
}
