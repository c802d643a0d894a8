package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.List;

/** The durable queue of cards whose patient this organization looks up at other members, or seeks admission for. */
public record PatientLookupQueue(SqlSession session) {
    /**
     * A card whose lookup is due.
     *
     * @param due the scheduled time in epoch milliseconds, which also identifies this version of the row
     * @param asks whether the card's parties have yet to be asked
     */
    public record DueLookup(CardId card, long due, int attempts, boolean asks) {}

    /**
     * Schedules the work for a card. A run that is in progress does not remove the new row.
     *
     * @param asks whether to ask the card's parties, besides pursuing the known matches
     */
    public void schedule(CardId card, Instant due, boolean asks) {
        session.update(
                "INSERT INTO patient_lookups (card, due, attempts, asks) VALUES (?, ?, 0, ?) ON CONFLICT (card) DO"
                        + " UPDATE SET attempts = 0, due = CASE WHEN patient_lookups.due = excluded.due"
                        + " THEN excluded.due + 1 ELSE excluded.due END,"
                        + " asks = CASE WHEN patient_lookups.asks = 1 THEN 1 ELSE excluded.asks END",
                card.value(),
                due.toEpochMilli(),
                asks ? 1 : 0);
    }

    /** Returns up to {@code limit} lookups that are due, oldest first. */
    public List<DueLookup> due(Instant now, int limit) {
        return session.list(
                "SELECT card, due, attempts, asks FROM patient_lookups WHERE due <= ? ORDER BY due LIMIT ?",
                row -> new DueLookup(new CardId(row.getString(1)), row.getLong(2), row.getInt(3), row.getInt(4) == 1),
                now.toEpochMilli(),
                limit);
    }

    /** Schedules another attempt, unless the card was scheduled again in the meantime. */
    public void retry(DueLookup lookup, Instant due, boolean asks) {
        session.update(
                "UPDATE patient_lookups SET due = ?, attempts = attempts + 1, asks = ? WHERE card = ? AND due = ?",
                due.toEpochMilli(),
                asks ? 1 : 0,
                lookup.card().value(),
                lookup.due());
    }

    /** Removes a finished lookup, unless the card was scheduled again in the meantime. */
    public void remove(DueLookup lookup) {
        session.update(
                "DELETE FROM patient_lookups WHERE card = ? AND due = ?",
                lookup.card().value(),
                lookup.due());
    }
}
