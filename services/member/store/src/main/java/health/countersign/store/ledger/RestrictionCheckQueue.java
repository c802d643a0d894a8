package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/** The durable queue of cards whose parties must be compared with the patient's restrictions. */
public record RestrictionCheckQueue(SqlSession session) {

    /**
     * A card whose check is due.
     *
     * @param deferred whether this organization has already waited for its turn since the card last changed
     */
    public record DueCheck(CardId card, boolean deferred) {}

    /** Sets the time of a card's next check. */
    public void schedule(CardId card, Instant due) {
        session.update(
                "INSERT INTO restriction_checks (card, due, deferred) VALUES (?, ?, 0)"
                        + " ON CONFLICT (card) DO UPDATE SET due = excluded.due, deferred = 0",
                card.value(),
                due.toEpochMilli());
    }

    /** Postpones a check that is due. */
    public void defer(CardId card, Instant due) {
        session.update(
                "UPDATE restriction_checks SET due = ?, deferred = 1 WHERE card = ?", due.toEpochMilli(), card.value());
    }

    /** Schedules a check of every card that has a Consent and matches the filter. */
    public void scheduleCardsWithConsents(Predicate<CardId> filter, Instant due) {
        cardsWithConsents().stream().filter(filter).forEach(card -> schedule(card, due));
    }

    public List<CardId> cardsWithConsents() {
        return session.list(
                "SELECT DISTINCT card FROM resources WHERE type = 'Consent'", row -> new CardId(row.getString(1)));
    }

    public void remove(CardId card) {
        session.update("DELETE FROM restriction_checks WHERE card = ?", card.value());
    }

    /** Returns up to {@code limit} checks that are due, oldest first. */
    public List<DueCheck> due(Instant now, int limit) {
        return session.list(
                "SELECT card, deferred FROM restriction_checks WHERE due <= ? ORDER BY due LIMIT ?",
                row -> new DueCheck(new CardId(row.getString(1)), row.getInt(2) == 1),
                now.toEpochMilli(),
                limit);
    }
}
