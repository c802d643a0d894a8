package health.countersign.store.proposal;

import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.EventSerializer;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.SqlSession;
import java.util.List;

/**
 * Stores drafts of ledger transactions that arrived too early. This organization cannot validate a draft until it has
 * applied the lane's preceding transactions. Only a few drafts are stored per lane.
 */
public record DeferredBatchDraftTable(SqlSession session) {
    private static final int MAX_PER_LANE = 8;

    /**
     * Stores a draft (an unsigned ledger transaction). If its lane has too many drafts, the one with the highest
     * sequence number is dropped.
     */
    public void add(BatchDrafted drafted) {
        int lane = drafted.batch().lane();
        session.update(
                "INSERT INTO early_drafts (lane, message, seq, event) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
                lane,
                drafted.batch().message().hex(),
                drafted.batch().seq(),
                JsonColumnCodec.bytes(EventSerializer.of(drafted)));
        session.update(
                "DELETE FROM early_drafts WHERE lane = ? AND message NOT IN"
                        + " (SELECT message FROM early_drafts WHERE lane = ? ORDER BY seq LIMIT ?)",
                lane,
                lane,
                MAX_PER_LANE);
    }

    /** Returns whether any drafts (unsigned ledger transactions) of the lane are waiting to be validated. */
    public boolean hasDrafts(int lane) {
        return session.exists("SELECT 1 FROM early_drafts WHERE lane = ?", lane);
    }

    /** Returns the stored drafts (unsigned ledger transactions) for the given sequence number of a lane. */
    public List<BatchDrafted> at(int lane, long seq) {
        return session.list(
                "SELECT event FROM early_drafts WHERE lane = ? AND seq = ?",
                row -> (BatchDrafted) EventSerializer.read(JsonColumnCodec.read(row.getBytes(1))),
                lane,
                seq);
    }

    /**
     * Removes a lane's drafts (unsigned ledger transactions) up to a sequence number, because they have been validated
     * or are obsolete.
     */
    public void removeUpTo(int lane, long seq) {
        session.update("DELETE FROM early_drafts WHERE lane = ? AND seq <= ?", lane, seq);
    }
}
