package health.countersign.store.proposal;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.Optional;

/**
 * Stores this organization's signed proposals in their wire format, so that they can be resent to Kafka. A proposal
 * remains in the outbox for some time after it is committed, rejected or expired.
 */
public record ProposalOutbox(SqlSession session) {
    private static final String FAILED =
            "SELECT 1 FROM proposals p WHERE p.change_id = outbox.change_id AND p.state IN ('rejected', 'expired')";

    /** A Kafka record with a signed proposal. The same bytes are sent the first time and on every resend. */
    public record OutboxRecord(ChangeId change, int lane, CardId card, Bytes record) {}

    public void add(OutboxRecord outboxRecord) {
        long ord = session.one("SELECT MAX(ord) FROM outbox", row -> row.getLong(1))
                        .orElse(0L)
                + 1;
        session.queueUpdate(
                "INSERT INTO outbox (change_id, ord, lane, card, record) VALUES (?, ?, ?, ?, ?)",
                outboxRecord.change().hex(),
                ord,
                outboxRecord.lane(),
                outboxRecord.card().value(),
                outboxRecord.record().array());
    }

    public Optional<OutboxRecord> find(ChangeId change) {
        return session.one(
                "SELECT lane, card, record FROM outbox WHERE change_id = ?",
                row -> new OutboxRecord(change, row.getInt(1), new CardId(row.getString(2)), Bytes.of(row.getBytes(3))),
                change.hex());
    }

    public boolean contains(ChangeId change) {
        return session.exists("SELECT 1 FROM outbox WHERE change_id = ?", change.hex());
    }

    /** Returns whether the change is in the outbox and has not appeared in the event log yet. */
    public boolean isUnconfirmed(ChangeId change) {
        return session.exists(
                "SELECT 1 FROM outbox o LEFT JOIN proposals p ON p.change_id = o.change_id"
                        + " WHERE o.change_id = ? AND (p.state IS NULL OR p.state = 'submitted')",
                change.hex());
    }

    /** Returns whether the outbox contains a rejected or expired proposal. */
    public boolean hasFailed() {
        return session.exists("SELECT 1 FROM outbox WHERE EXISTS (" + FAILED + ")");
    }

    /**
     * Removes the rejected and expired proposals of a lane that were appended to the event log before the given time.
     */
    public void removeFailed(int lane, Instant before) {
        session.queueUpdate(
                "DELETE FROM outbox WHERE lane = ? AND EXISTS (" + FAILED + " AND p.appended < ?)",
                lane,
                before.toEpochMilli());
    }

    /** Removes a proposal that no longer needs to be resent. */
    public void remove(ChangeId change) {
        session.queueUpdate("DELETE FROM outbox WHERE change_id = ?", change.hex());
    }
}
