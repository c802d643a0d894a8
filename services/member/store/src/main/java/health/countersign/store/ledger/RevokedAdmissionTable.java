package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.util.stream.Stream;

/** Stores the cards from which this organization was removed because it had been admitted for another patient. */
public record RevokedAdmissionTable(SqlSession session) {
    public void add(CardId card) {
        session.update("INSERT INTO revoked_admissions (card) VALUES (?) ON CONFLICT DO NOTHING", card.value());
    }

    public void remove(CardId card) {
        session.update("DELETE FROM revoked_admissions WHERE card = ?", card.value());
    }

    /** Returns whether the admission to a card is revoked. A later Consent or emergency opens the card again. */
    boolean isRevoked(CardId card) {
        return new PartialCardTable(session).of(card).contains(PartialCardTable.Cause.NO_LONGER_PARTY)
                && session.exists("SELECT 1 FROM revoked_admissions WHERE card = ?", card.value());
    }

    Stream<CardId> all() {
        return session.list("SELECT card FROM revoked_admissions", row -> new CardId(row.getString(1))).stream()
                .filter(this::isRevoked);
    }
}
