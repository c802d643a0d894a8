package health.countersign.embedded.ledger;

import health.countersign.ledger.Transaction;
import java.util.List;

/**
 * Transactions that are queued to be committed in the same block, in the given order. Invalid ones are left out of the
 * block.
 *
 * @param verified whether their signatures were already verified, so that the check can be skipped at commit time
 */
record QueuedTransactionGroup(List<PendingTransaction> parts, boolean verified) {
    QueuedTransactionGroup {
        parts = List.copyOf(parts);
    }

    /** Creates a queue entry for one transaction that has passed full validation. */
    static QueuedTransactionGroup ofVerified(Transaction tx) {
        return new QueuedTransactionGroup(List.of(new PendingTransaction(tx)), true);
    }

    /** Creates a group of unverified transactions. The group simulates a block proposed by another ledger node. */
    static QueuedTransactionGroup ofBlock(List<Transaction> block) {
        return new QueuedTransactionGroup(
                block.stream().map(PendingTransaction::new).toList(), false);
    }

    int bytes() {
        return parts.stream()
                .mapToInt(part -> part.transaction().body().length())
                .sum();
    }
}
