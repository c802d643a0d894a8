package health.countersign.ledger;

/** A failed ledger operation. The subclass tells the caller what it may do next. */
public abstract sealed class LedgerException extends RuntimeException {
    LedgerException(String message, Throwable cause) {
        super(message, cause);
    }

    /** The ledger will never accept the transaction. Do not resend it. */
    public static final class LedgerRefused extends LedgerException {
        private final String error;

        public LedgerRefused(String error, String message) {
            super(message, null);
            this.error = error;
        }

        /** Returns the ledger's error class, such as {@code InvalidSignature}. */
        public String error() {
            return error;
        }
    }

    /**
     * Signals that a node may or may not have accepted the transaction. Look the transaction up, and resend the same
     * bytes if it is missing.
     */
    public static final class LedgerUnknown extends LedgerException {
        public LedgerUnknown(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** The request had no effect on any node, so it is safe to retry. */
    public static final class LedgerUnavailable extends LedgerException {
        public LedgerUnavailable(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
