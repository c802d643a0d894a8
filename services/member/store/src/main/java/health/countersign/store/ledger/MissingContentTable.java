package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Header;
import health.countersign.domain.Section;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreMetadata;
import health.countersign.store.proposal.ContentState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tracks committed changes that this organization is entitled to read but cannot, because their content is missing or
 * damaged.
 */
public record MissingContentTable(SqlSession session) {
    private static final String SELECT = "SELECT m.change_id, m.card, m.section, "
            + " COALESCE(NULLIF(p.content, 'closed'), 'unavailable')"
            + " FROM missing_contents m LEFT JOIN proposals p ON p.change_id = m.change_id ";
    private static final String AWAITED = SELECT + "WHERE m.card = ? AND COALESCE(p.content, '') <> 'damaged'"
            + " AND NOT EXISTS (SELECT 1 FROM restricted_entries r WHERE r.card = m.card AND r.change_id ="
            + " m.change_id)";
    private static final String BACKFILL_DONE_KEY = "missing contents listed";
    private static final int BATCH_SIZE = 500;

    /** A change whose content is missing, together with the reason why it is missing. */
    public record MissingContent(ChangeId change, CardId card, Section section, ContentState reason) {
        private static MissingContent row(ResultSet row) throws SQLException {
            return new MissingContent(
                    new ChangeId(row.getString(1)),
                    new CardId(row.getString(2)),
                    Section.of(row.getString(3)),
                    ContentState.of(row.getString(4)));
        }
    }

    public void add(ChangeId change, CardId card, Section section) {
        session.update(
                "INSERT INTO missing_contents (change_id, card, section) VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                change.hex(),
                card.value(),
                section.wire());
    }

    /** Removes a change from this table after its content has arrived and has been applied to its card. */
    public void remove(ChangeId change) {
        session.update("DELETE FROM missing_contents WHERE change_id = ?", change.hex());
    }

    public List<MissingContent> of(CardId card) {
        return session.list(SELECT + "WHERE m.card = ? ORDER BY m.change_id", MissingContent::row, card.value());
    }

    /**
     * Returns a page of the changes whose content is missing, across all cards. The page starts after the given change
     * id.
     */
    public List<MissingContent> after(Optional<ChangeId> last, int limit) {
        return session.list(
                SELECT + "WHERE m.change_id > ? ORDER BY m.change_id LIMIT ?",
                MissingContent::row,
                last.map(ChangeId::hex).orElse(""),
                limit);
    }

    /**
     * Returns whether a card has missing content that can still arrive. Damaged content does not count, because it will
     * never become readable. Restricted content does not count either, because reviews do not depend on it.
     */
    public boolean isAwaited(CardId card) {
        return session.exists(AWAITED + " LIMIT 1", card.value());
    }

    /**
     * Returns whether this organization is still waiting for content of a card's section. Missing content counts only
     * if it can still arrive.
     */
    public boolean isAwaited(CardId card, Section section) {
        return session.exists(AWAITED + " AND m.section = ? LIMIT 1", card.value(), section.wire());
    }

    /** Returns the missing restricted medical changes of a card whose loss no operator has acknowledged. */
    public List<ChangeId> awaitedRestricted(CardId card) {
        return session.list(
                "SELECT m.change_id FROM missing_contents m WHERE m.card = ? AND m.acknowledged = 0"
                        + " AND EXISTS (SELECT 1 FROM restricted_entries r WHERE r.card = m.card"
                        + " AND r.change_id = m.change_id AND r.section = 'medical')",
                row -> new ChangeId(row.getString(1)),
                card.value());
    }

    /** Returns whether the content of the change is missing. */
    public boolean contains(ChangeId change) {
        return session.exists("SELECT 1 FROM missing_contents WHERE change_id = ?", change.hex());
    }

    /**
     * Returns up to {@code limit} changes whose content is missing. The result covers the given section of all cards
     * except checks, which no search returns.
     */
    public List<MissingContent> of(Section section, int limit) {
        return session.list(
                SELECT + "WHERE m.section = ? AND m.card NOT LIKE ? ORDER BY m.change_id LIMIT ?",
                MissingContent::row,
                section.wire(),
                CardTable.CHECKS,
                limit);
    }

    /**
     * Schedules another scan of all committed changes for missing content. Call this when the organization gains read
     * access to more sections.
     */
    public void resetBackfill() {
        new StoreMetadata(session).remove(BACKFILL_DONE_KEY);
    }

    /**
     * Scans the next page of committed changes, and adds those with missing content to this table. A full scan is
     * needed in two cases: after an upgrade from a release that did not track missing content, and after this
     * organization gains read access to more sections.
     *
     * @param after the result of the previous call
     * @param reads tests whether this organization is entitled to read a change
     * @return the change id from which to continue; empty when the scan is complete
     */
    public Optional<ChangeId> backfill(Optional<ChangeId> after, Predicate<Header> reads) {
        if (new StoreMetadata(session).get(BACKFILL_DONE_KEY).isPresent()) {
            return Optional.empty();
        }
        List<Map.Entry<ChangeId, Header>> batch = session.list(
                "SELECT c.change_id, c.evidence FROM changes c LEFT JOIN proposals p ON p.change_id = c.change_id"
                        + " WHERE c.change_id > ? AND COALESCE(p.content, 'unavailable')"
                        + " IN ('unavailable', 'waiting', 'damaged', 'closed') ORDER BY c.change_id LIMIT ?",
                row -> Map.entry(
                        new ChangeId(row.getString(1)),
                        EndorsedChange.of(JsonColumnCodec.read(row.getBytes(2))).header()),
                after.map(ChangeId::hex).orElse(""),
                BATCH_SIZE);
        batch.stream()
                .filter(missing -> reads.test(missing.getValue()))
                .forEach(missing -> add(
                        missing.getKey(),
                        missing.getValue().card(),
                        missing.getValue().section()));
        if (batch.size() == BATCH_SIZE) {
            return Optional.of(batch.get(BATCH_SIZE - 1).getKey());
        }
        new StoreMetadata(session).put(BACKFILL_DONE_KEY, "");
        return Optional.empty();
    }
}
