package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Locale;

/**
 * Tracks the cards for which this organization has incomplete data. Every API response about such a card states that
 * the card is incomplete. Otherwise users might conclude that the missing data does not exist.
 */
public record PartialCardTable(SqlSession session) {
    /** The reason why this organization has only a part of a card. */
    public enum Cause {
        /** This organization became a party of an existing card without receiving the card's history. */
        HISTORY_NOT_SHARED,
        /**
         * This organization was removed from the card's parties. It retains the content that was written before its
         * removal.
         */
        NO_LONGER_PARTY,
        /**
         * This organization is not a party of the card. It has read access through the patient's consent, or had such
         * access in the past.
         */
        READER_ONLY,
        /**
         * This organization once had access to the card with the patient's consent, but no longer receives its changes.
         */
        NO_LONGER_READER;

        private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');

        public String wire() {
            return wire;
        }
    }

    public List<Cause> of(CardId card) {
        return session.listRepeated(
                "SELECT why FROM partial_cards WHERE card = ? ORDER BY why",
                row -> Cause.valueOf(row.getString(1)),
                card.value());
    }

    /** Returns the cards that have the given cause. */
    public List<CardId> cards(Cause cause) {
        return session.list(
                "SELECT card FROM partial_cards WHERE why = ?", row -> new CardId(row.getString(1)), cause.name());
    }

    public void add(CardId card, Cause cause) {
        session.update(
                "INSERT INTO partial_cards (card, why) VALUES (?, ?) ON CONFLICT DO NOTHING",
                card.value(),
                cause.name());
    }

    public void remove(CardId card, Cause cause) {
        session.update("DELETE FROM partial_cards WHERE card = ? AND why = ?", card.value(), cause.name());
    }
}
