package health.countersign.store.ledger;

import health.countersign.domain.Bytes;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stores this organization's copy of the ledger: the exact bytes of every transaction that it has applied. Releases
 * before 0.4.0 stored only the ids, so a transaction can lack its bytes until they are fetched from the ledger.
 */
public record SignedTransactionTable(SqlSession session) {
    public void add(String transaction, byte[] body) {
        session.queueUpdate(
                "INSERT INTO signed_transactions (transaction_id, body) VALUES (?, ?) ON CONFLICT DO NOTHING",
                transaction,
                body);
    }

    /** Returns those of the distinct transaction ids whose bytes are not stored, in the given order. */
    public List<String> missing(List<String> transactions) {
        Set<String> stored = Set.copyOf(session.listIn(
                "SELECT transaction_id FROM signed_transactions WHERE transaction_id IN (%s)",
                row -> row.getString(1), transactions));
        return transactions.stream().filter(id -> !stored.contains(id)).toList();
    }

    public Optional<Bytes> find(String transaction) {
        return session.one(
                "SELECT body FROM signed_transactions WHERE transaction_id = ?",
                row -> Bytes.of(row.getBytes(1)),
                transaction);
    }

    /**
     * Returns the positions of a lane's applied transactions in order, whether or not their bytes are stored.
     *
     * @param genesis the id of the lane's first transaction, which is reported with sequence number 0 and height 0
     * @param from the sequence number of the first transaction to return
     * @param limit the size of the range of sequence numbers, at least 1
     */
    public List<LedgerTransactionPosition> positions(int lane, String genesis, long from, int limit) {
        List<LedgerTransactionPosition> positions = new ArrayList<>();
        if (from == 0) {
            positions.add(new LedgerTransactionPosition(lane, 0, genesis, 0));
        }
        positions.addAll(session.list(
                "SELECT seq, transaction_id, height FROM transactions WHERE lane = ? AND seq >= ? AND seq < ?"
                        + " ORDER BY seq",
                row -> new LedgerTransactionPosition(lane, row.getLong(1), row.getString(2), row.getLong(3)),
                lane,
                from,
                from + limit));
        return positions;
    }

    /** Returns the sequence number below which all transactions of the lane are known to have their bytes. */
    public long completeBefore(int lane) {
        return new StoreMetadata(session).number(metadataKey(lane));
    }

    public void markCompleteBefore(int lane, long seq) {
        new StoreMetadata(session).put(metadataKey(lane), seq);
    }

    private static String metadataKey(int lane) {
        return "signed transactions of lane " + lane;
    }
}
