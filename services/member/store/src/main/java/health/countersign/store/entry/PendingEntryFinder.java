package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.fhir.search.IndexedSearchValues;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads the entries of uncommitted changes for use in searches. */
public record PendingEntryFinder(SqlSession session) {
    private static final String COLUMNS = "SELECT p.change_id, p.card, p.ord, e.place, e.type, e.id, e.body";
    private static final String SELECT = COLUMNS + " FROM proposals p LEFT JOIN entries e ON e.ord = p.ord"
            + " WHERE p.state IN ('submitted', 'pending', 'endorsed') AND p.section = ? AND p.ord IN ";

    /**
     * An SQL condition that selects the entries of rejected or expired proposals. It excludes an entry that has a newer
     * version, and all entries of withdrawn or resubmitted proposals.
     */
    static final String NOT_SUPERSEDED = " p.outcome IS NOT NULL AND p.replaced_by IS NULL AND NOT EXISTS"
            + " (SELECT 1 FROM answers a WHERE a.change_id = p.change_id AND a.organization = p.author)"
            + " AND NOT EXISTS (SELECT 1 FROM entries n JOIN proposals q ON q.ord = n.ord WHERE n.card = e.card"
            + " AND n.type = e.type AND n.id = e.id AND n.ord > e.ord AND q.state <> 'rejected')";

    private static final String ENDED =
            COLUMNS + " FROM proposals p JOIN entries e ON e.ord = p.ord WHERE" + NOT_SUPERSEDED + " AND p.section = ?";

    /**
     * One entry of an uncommitted change. The field {@code entry} is empty if this organization has not stored the
     * change's content or cannot read that content.
     */
    public record PendingEntry(ChangeId change, CardId card, Optional<CurrentResourceVersion> entry) {
        private static PendingEntry row(ResultSet row) throws SQLException {
            CardId card = new CardId(row.getString(2));
            String type = row.getString(5);
            if (type == null) {
                return new PendingEntry(new ChangeId(row.getString(1)), card, Optional.empty());
            }
            String id = row.getString(6);
            IndexedSearchValues values =
                    IndexedSearchValues.of(FhirIdAndSearchIndex.read(StoredBodyCodec.decode(row.getBytes(7))));
            Version version = new Version(row.getLong(3), row.getInt(4));
            return new PendingEntry(
                    new ChangeId(row.getString(1)),
                    card,
                    Optional.of(new CurrentResourceVersion(version, type, id, card, id, 0, values)));
        }

        /**
         * Returns whether the entry could be of the given type. If this organization cannot read the entry or has not
         * stored it, the entry's type is unknown and the result is always true.
         */
        public boolean mayHaveType(String type) {
            return entry.map(CurrentResourceVersion::type).map(type::equals).orElse(true);
        }
    }

    /** Returns the pending entries in a section of a card. */
    public List<PendingEntry> of(CardId card, Section section) {
        return session.list(
                SELECT + "(SELECT ord FROM pending_touches WHERE card = ?) ORDER BY p.ord, e.place",
                PendingEntry::row,
                section.wire(),
                card.value());
    }

    /** Returns up to {@code limit} pending entries of a type, across all cards. */
    public List<PendingEntry> of(Section section, String type, int limit) {
        return session.list(
                SELECT + "(SELECT ord FROM pending_touches) AND (e.type IS NULL OR e.type = ?) LIMIT ?",
                PendingEntry::row,
                section.wire(),
                type,
                limit);
    }

    /**
     * Returns the entries of expired or rejected changes in one section of a card. An entry is omitted if a newer
     * version of it exists.
     */
    public List<PendingEntry> ended(CardId card, Section section) {
        return session.list(
                ENDED + " AND p.card = ? AND p.state IN ('expired', 'rejected') ORDER BY p.ord, e.place",
                PendingEntry::row,
                section.wire(),
                card.value());
    }

    /** Returns up to {@code limit} entries of the given type that belong to expired changes, across all cards. */
    public List<PendingEntry> expired(Section section, String type, int limit) {
        return session.list(
                ENDED + " AND p.state = 'expired' AND e.type = ? LIMIT ?",
                PendingEntry::row,
                section.wire(),
                type,
                limit);
    }
}
