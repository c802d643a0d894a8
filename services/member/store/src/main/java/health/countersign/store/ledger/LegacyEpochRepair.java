package health.countersign.store.ledger;

import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreMetadata;
import java.util.List;

/**
 * Repairs the organization's database after an upgrade from an old release. Old releases did not understand ledger
 * transactions that update the consortium document. They wrongly marked such a transaction, and all later ones, as
 * invalid. The repair processes those transactions again. Nothing has to be undone first, because transactions that
 * were marked invalid did not modify any card.
 */
public record LegacyEpochRepair(SqlSession session) {

    /**
     * Records that the current release has found a ledger transaction invalid, so that {@link #rewind} does not
     * validate it again. A second validation is needed only if an older release rejected the transaction, because that
     * rejection may have been a mistake.
     */
    public void confirm(LedgerTransactionPosition fault) {
        new StoreMetadata(session).put(metadataKey(fault.lane()), fault.seq());
    }

    /**
     * Moves the lane's read position back, so that the ledger transactions that an older release marked as invalid are
     * validated again. Only transactions at the end of the lane are affected.
     */
    public void rewind(int lane, String genesis) {
        long confirmed = new StoreMetadata(session).number(metadataKey(lane));
        List<Long> faults = session.list(
                "SELECT seq FROM faults WHERE lane = ? AND seq > ? AND change_id IS NULL"
                        + " AND code IN ('lock', 'metadata') ORDER BY seq",
                row -> row.getLong(1),
                lane,
                confirmed);
        if (!faults.isEmpty()) {
            long lastValid = Math.max(lastSeq("changes", lane), lastSeq("epochs", lane));
            faults.stream().filter(seq -> seq > lastValid).findFirst().ifPresent(seq -> rewind(lane, seq - 1, genesis));
        }
    }

    private long lastSeq(String table, int lane) {
        return session.one(
                        "SELECT COALESCE(MAX(seq), 0) FROM " + table + " WHERE lane = ?", row -> row.getLong(1), lane)
                .orElseThrow();
    }

    private void rewind(int lane, long seq, String genesis) {
        LaneHeadTable lanes = new LaneHeadTable(session);
        LaneHeadTable.Head before = session.one(
                        "SELECT transaction_id, height FROM transactions WHERE lane = ? AND seq = ?",
                        row -> new LaneHeadTable.Head(row.getString(1), seq, row.getLong(2)),
                        lane,
                        seq)
                .orElse(new LaneHeadTable.Head(genesis, 0, 0));
        session.update("DELETE FROM faults WHERE lane = ? AND seq > ?", lane, seq);
        session.update("DELETE FROM transactions WHERE lane = ? AND seq > ?", lane, seq);
        lanes.advance(lane, lanes.head(lane).orElseThrow(), before);
    }

    private static String metadataKey(int lane) {
        return "last fault of lane " + lane;
    }
}
