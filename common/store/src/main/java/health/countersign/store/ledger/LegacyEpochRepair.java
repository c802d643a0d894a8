package health.countersign.store.ledger;

import health.countersign.domain.LedgerPosition;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreMetadata;
import java.util.List;

/**
 * Repairs a read model that was written by a release that did not support updates to the consortium document. Such a
 * release wrongly marks the ledger transaction with the update as invalid, and also all later transactions. It skips
 * those transactions without changing any card, so the repair only has to process them again.
 */
public record LegacyEpochRepair(SqlSession session) {

    /**
     * Records that the current release found a ledger transaction invalid, so that {@link #rewind} does not retry it.
     * Only transactions that an earlier release rejected need a second validation.
     */
    public void confirm(LedgerPosition fault) {
        new StoreMetadata(session).put(metadataKey(fault.lane()), fault.seq());
    }

    /**
     * Rewinds this organization's position in a lane if an earlier release marked the lane's newest transactions as
     * invalid. Those transactions are then read and validated again.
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
