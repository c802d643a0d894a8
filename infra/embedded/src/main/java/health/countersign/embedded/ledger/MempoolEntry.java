package health.countersign.embedded.ledger;

import health.countersign.ledger.Transaction;
import java.util.List;

/**
 * Transactions that are queued to be committed in the same block, in the given order. Invalid ones are left out of the
 * block.
 *
 * @param verified whether their signatures were already verified, so that the check can be skipped at commit time
 */
record MempoolEntry(List<PendingTransaction> parts, boolean verified) {
    MempoolEntry {
        parts = List.copyOf(parts);
    }

    /** Creates a queue entry for one transaction that has passed full validation. */
    static MempoolEntry ofVerified(Transaction tx) {
        return new MempoolEntry(List.of(new PendingTransaction(tx)), true);
    }

    /**
     * Creates a queue entry from a whole block of unverified transactions, as if another ledger node had proposed it.
     */
    static MempoolEntry ofBlock(List<Transaction> block) {
        return new MempoolEntry(block.stream().map(PendingTransaction::new).toList(), false);
    }

    int bytes() {
        return parts.stream()
                .mapToInt(part -> part.transaction().body().length())
                .sum();
    }
}
