package health.countersign.ledger;

import java.util.Optional;

/**
 * Looks up committed transactions, as a ledger node does when it validates a new one. Lookups are fast, local and
 * consistent with each other.
 */
public interface CommittedTransactionLookup {
    /** Returns the committed transaction with the given id. */
    Optional<Transaction> find(String id);

    /** Returns the id of the committed transaction that spends the given output. */
    Optional<String> spenderOf(OutputReference output);
}
