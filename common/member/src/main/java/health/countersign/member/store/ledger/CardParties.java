package health.countersign.member.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.domain.Parties;
import health.countersign.member.store.engine.Session;
import health.countersign.member.store.engine.StoredTree;
import java.util.List;

/** The open cards, by who their parties are. */
public final class CardParties {
    private final Session session;

    public CardParties(Session session) {
        this.session = session;
    }

    /** So many cards have these parties. */
    public record Group(Parties parties, long cards) {}

    public List<Group> groups() {
        return session.list(
                "SELECT parties, COUNT(*) FROM cards GROUP BY parties ORDER BY parties",
                row -> new Group(StoredTree.parties(row.getBytes(1)), row.getLong(2)));
    }

    /** The first cards of these parties, in the order of their ids. */
    public List<CardId> cards(Parties parties, int limit) {
        return session.list(
                "SELECT card FROM cards WHERE parties = ? ORDER BY card LIMIT ?",
                row -> new CardId(row.getString(1)),
                StoredTree.bytes(parties),
                limit);
    }
}
