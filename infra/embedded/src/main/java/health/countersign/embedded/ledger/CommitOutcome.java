package health.countersign.embedded.ledger;

import health.countersign.ledger.InvalidTransactionException;

/** The result of trying to commit a transaction. */
sealed interface CommitOutcome {
    /** The transaction is durably stored in the block at the given height. */
    record Committed(long height) implements CommitOutcome {}

    /**
     * The transaction was not committed. It failed validation against the transactions that were committed before it.
     */
    record Refused(InvalidTransactionException exception) implements CommitOutcome {}
}
