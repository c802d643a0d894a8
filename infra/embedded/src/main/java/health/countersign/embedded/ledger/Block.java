package health.countersign.embedded.ledger;

import health.countersign.ledger.Transaction;
import java.util.List;

/** Transactions that were committed together. Heights start at 1 and have no gaps. */
record Block(long height, List<Transaction> transactions) {
    Block {
        transactions = List.copyOf(transactions);
        if (height < 1 || transactions.isEmpty()) {
            throw new IllegalArgumentException(
                    ("a block must have a positive height and at least one transaction, but has height %d"
                                    + " and %d transactions")
                            .formatted(height, transactions.size()));
        }
    }
}
