package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.store.engine.SqlSession;

/** Answers questions about all committed versions of a card's entries, including the versions that were replaced. */
public record CommittedEntryFinder(SqlSession session) {
    private static final String SELECT =
            "SELECT 1 FROM proposals p JOIN entries e ON e.ord = p.ord JOIN changes c ON c.change_id = p.change_id ";

    /** Returns whether an organization has written any entry of a card. */
    public boolean hasAuthor(CardId card, OrganizationId author) {
        return session.exists(SELECT + "WHERE p.card = ? AND p.author = ? LIMIT 1", card.value(), author.value());
    }

    /** Returns whether a site has written an entry on a card. */
    public boolean hasAuthor(CardId card, SiteId author) {
        return session.exists(SELECT + "WHERE p.card = ? AND p.site = ? LIMIT 1", card.value(), author.value());
    }

    /** Returns whether a card has a stored medical entry that a withheld version has replaced. */
    public boolean hasEntryWithheldSince(CardId card) {
        return session.exists(
                SELECT + "WHERE e.card = ? AND e.section = 'medical' AND NOT EXISTS (SELECT 1 FROM current_entries n"
                        + " WHERE n.card = e.card AND n.type = e.type AND n.id = e.id) LIMIT 1",
                card.value());
    }

    /** Returns whether any version of an entry has been committed. */
    public boolean exists(CardId card, String type, String id) {
        return session.exists(SELECT + "WHERE e.card = ? AND e.id = ? AND e.type = ? LIMIT 1", card.value(), id, type);
    }
}
