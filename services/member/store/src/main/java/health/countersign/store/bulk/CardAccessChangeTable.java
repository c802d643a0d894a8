package health.countersign.store.bulk;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.PartialCardTable;
import java.util.Optional;

/**
 * Records when a restriction or a handover last changed this organization's access to a card. Such an event hides or
 * reveals resources without changing their arrival times. Only cards of which it is or was a party have a row.
 */
public record CardAccessChangeTable(SqlSession session) {
    /** Records that the access to a card changes now. */
    public void add(CardId card) {
        session.update(
                "INSERT INTO card_access_changes (card) VALUES (?)"
                        + " ON CONFLICT (card) DO UPDATE SET changed = excluded.changed",
                card.value());
    }

    /** Returns the time of the last change in epoch milliseconds, or empty if there has been none. */
    public Optional<Long> last(CardId card) {
        return session.one(
                "SELECT changed FROM card_access_changes WHERE card = ?", row -> row.getLong(1), card.value());
    }

    /** Returns whether this organization has never had more than access for treatment, which no export includes. */
    public boolean wasNeverExportable(CardId card) {
        return new PartialCardTable(session).of(card).contains(PartialCardTable.Cause.READER_ONLY)
                && last(card).isEmpty();
    }
}
