package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;

/** Stores the cards that this organization has created by an import, whose visits can follow much later. */
public record ImportedCardTable(SqlSession session) {
    public void add(CardId card) {
        session.queueUpdate("INSERT INTO imported_cards (card) VALUES (?) ON CONFLICT DO NOTHING", card.value());
    }

    public boolean contains(CardId card) {
        return session.exists("SELECT 1 FROM imported_cards WHERE card = ?", card.value());
    }
}
