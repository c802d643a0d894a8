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
     * Returns true if the transaction starts an epoch that has not yet been read from lane 0, so that a retry can
     * succeed. Returns false if the transaction needs a newer version of this program.
     */
    public boolean isEarly() {
        return early;
    }

    /**
     * Returns this failure as a ledger violation, for a verifier's report. Use it only after all of lane 0 has been
     * read, because a missing epoch could otherwise still appear.
     */
    public LedgerViolation violation() {
        return early ? LedgerViolation.EPOCH_EARLY : LedgerViolation.UNKNOWN_FORM;
    }
}
