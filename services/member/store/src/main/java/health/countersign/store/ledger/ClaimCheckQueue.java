package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.List;

/** The durable queue of cards on which committed claims may have to become confidential. */
public record ClaimCheckQueue(SqlSession session) {

    /**
     * A card whose check is due.
     *
     * @param due the scheduled time in epoch milliseconds. It changes whenever the card is scheduled again.
     * @param labeled whether a medical entry has been restricted since the last check
     */
    public record DueCheck(CardId card, long due, boolean labeled) {}

    /** Schedules a check. A check that is running at this moment does not remove it. */
    public void schedule(CardId card, Instant due, boolean labeled) {
        session.update(
                "INSERT INTO claim_checks (card, due, labeled) VALUES (?, ?, ?) ON CONFLICT (card) DO UPDATE SET"
                        + " due = CASE WHEN claim_checks.due = excluded.due THEN excluded.due + 1"
                        + " ELSE excluded.due END,"
                        + " labeled = CASE WHEN claim_checks.labeled = 1 THEN 1 ELSE excluded.labeled END",
                card.value(),
                due.toEpochMilli(),
                labeled ? 1 : 0);
    }

    /** Returns up to {@code limit} checks that are due, oldest first. */
    public List<DueCheck> due(Instant now, int limit) {
        return session.list(
                "SELECT card, due, labeled FROM claim_checks WHERE due <= ? ORDER BY due LIMIT ?",
                row -> new DueCheck(new CardId(row.getString(1)), row.getLong(2), row.getInt(3) == 1),
                now.toEpochMilli(),
                limit);
    }

    /** Postpones a check, unless its card has been scheduled again. */
    public void defer(DueCheck check, Instant due) {
        session.update(
                "UPDATE claim_checks SET due = ? WHERE card = ? AND due = ?",
                due.toEpochMilli(),
                check.card().value(),
                check.due());
    }

    /** Removes a check, unless its card has been scheduled again. */
    public void remove(DueCheck check) {
        session.update(
                "DELETE FROM claim_checks WHERE card = ? AND due = ?",
                check.card().value(),
                check.due());
    }
}
