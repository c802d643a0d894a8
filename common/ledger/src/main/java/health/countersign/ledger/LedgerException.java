package health.countersign.ledger;

/** Why the ledger did not do what was asked, by what the caller may do next. */
public abstract sealed class LedgerException extends RuntimeException {
    LedgerException(String sentence, Throwable cause) {
        super(sentence, cause);
    }

    /** The transaction will never be taken: never send it again. */
    public static final class LedgerRefused extends LedgerException {
        private final String error;

        public LedgerRefused(String error, String sentence) {
            super(sentence, null);
            this.error = error;
        }

        /** The ledger's class of error, such as {@code InvalidSignature}. */
        public String error() {
            return error;
        }
    }

    /** It may have happened or not: look it up, then send the same bytes again. */
    public static final class LedgerUnknown extends LedgerException {
        public LedgerUnknown(String sentence, Throwable cause) {
            super(sentence, cause);
        }
    }

    /** No node heard of it: safe to try again. */
    public static final class LedgerUnavailable extends LedgerException {
        public LedgerUnavailable(String sentence, Throwable cause) {
            super(sentence, cause);
        }
    }
}
