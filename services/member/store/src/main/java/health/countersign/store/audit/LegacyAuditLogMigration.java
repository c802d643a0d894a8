package health.countersign.store.audit;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Moves audit entries from the read model, where an early release stored them, to the access audit log. The entries are
 * not safe in the read model, because that database can be deleted and rebuilt. The migration skips entries that are
 * already in the log, so it can be interrupted and restarted at any point.
 */
public record LegacyAuditLogMigration(SqlSession session) {
    private static final String MIGRATED_COUNT_KEY = "reads taken over";

    /** Returns whether the read model has entries that may not have been migrated. */
    public boolean isPending() {
        return session.hasTable("reads") && count() != new StoreMetadata(session).number(MIGRATED_COUNT_KEY);
    }

    /**
     * Migrates the audit entries of the next batch of cards, starting after the given card id. Must run on the store's
     * writer thread.
     *
     * @return the card id from which to continue; empty when all entries are migrated
     */
    public Optional<String> migrate(String after) {
        List<String> cards = session.list(
                "SELECT DISTINCT card FROM reads WHERE card > ? ORDER BY card LIMIT 200",
                row -> row.getString(1),
                after);
        cards.stream().map(CardId::new).forEach(this::migrate);
        if (cards.isEmpty()) {
            new StoreMetadata(session).put(MIGRATED_COUNT_KEY, count());
        }
        return cards.stream().reduce((earlier, later) -> later);
    }

    /** Migrates those legacy audit entries of a card that are not in the access audit log yet. */
    private void migrate(CardId card) {
        List<AccessEvent> earlier = session.list(
                "SELECT at, organization, subject, what FROM reads WHERE card = ? ORDER BY at",
                row -> new AccessEvent(
                        row.getLong(1), new OrganizationId(row.getString(2)), row.getString(3), card, row.getString(4)),
                card.value());
        if (!earlier.isEmpty()) {
            new AuditLogTable(session).add(missing(earlier, new AuditLogTable(session).of(card)));
        }
    }

    /**
     * Returns the legacy audit entries that are not in the audit log yet. Identical entries are counted separately,
     * because a user can read the same data twice in one millisecond. For example, if an entry occurs twice in {@code
     * legacy} and once in {@code recorded}, it is returned once.
     */
    private static List<AccessEvent> missing(List<AccessEvent> legacy, List<AccessEvent> recorded) {
        Map<AccessEvent, Integer> counts = new HashMap<>();
        recorded.forEach(event -> counts.merge(event, 1, Integer::sum));
        return legacy.stream()
                .filter(event -> counts.merge(event, -1, Integer::sum) < 0)
                .toList();
    }

    private long count() {
        return session.one("SELECT COUNT(*) FROM reads", row -> row.getLong(1)).orElseThrow();
    }
}
