package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import java.util.List;
import java.util.Set;

/**
 * Reads the stored resources card by card. The order depends only on ids, so a scan that spans several snapshots
 * returns each resource once, even if the resource is updated in the meantime. Times are arrival times in epoch
 * milliseconds.
 */
public record CardResourceScanner(SqlSession session) {
    private static final String SELECT = "SELECT " + CurrentResourceVersion.COLUMNS + " FROM resources r ";

    /** Returns up to {@code limit} cards that have resources, starting after the card id {@code after}. */
    public List<CardId> cards(String after, int limit) {
        return session.list(
                "SELECT DISTINCT card FROM resources WHERE card > ? ORDER BY card LIMIT ?",
                row -> new CardId(row.getString(1)),
                after,
                limit);
    }

    /**
     * Returns up to {@code limit} resources of one type that arrived at or after a time, starting after the entry id
     * {@code after}.
     */
    public List<CurrentResourceVersion> changedSince(CardId card, long since, String type, String after, int limit) {
        // Adding 0 keeps the database from choosing the index of arrival times, which spans all cards.
        return session.list(
                SELECT + "WHERE r.card = ? AND r.type = ? AND r.changed + 0 >= ? AND r.id > ? ORDER BY r.id LIMIT ?",
                CurrentResourceVersion.rows(session),
                card.value(),
                type,
                since,
                after,
                limit);
    }

    /** Returns whether any resource of a card arrived at or after a time. */
    public boolean hasChanged(CardId card, long since) {
        return session.exists("SELECT 1 FROM resources WHERE card = ? AND changed >= ? LIMIT 1", card.value(), since);
    }

    /** Returns the current versions on a card that refer to an attachment file which this organization lacks. */
    public Set<Version> withMissingFiles(CardId card) {
        return Set.copyOf(session.list(
                "SELECT r.ord, r.place FROM resources r CROSS JOIN attachments a"
                        + " WHERE r.card = ? AND a.ord = r.ord AND a.place = r.place AND a.state <> 'held'",
                row -> new Version(row.getLong(1), row.getInt(2)),
                card.value()));
    }
}
