package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reads the committed versions of an entry with their times and positions in the shared logs. These are the same at
 * every organization, whenever it has received the content.
 */
public record VersionHistoryReader(SqlSession session) {

    /**
     * The position of a version on the ledger.
     *
     * @param sequence the number of the transaction in its lane
     * @param change the index of the change in its transaction
     * @param entry the index of the entry in its change
     */
    public record LedgerPosition(long height, int lane, long sequence, int change, int entry)
            implements Comparable<LedgerPosition> {
        private static final Comparator<LedgerPosition> ORDER = Comparator.comparingLong(LedgerPosition::height)
                .thenComparingInt(LedgerPosition::lane)
                .thenComparingLong(LedgerPosition::sequence)
                .thenComparingInt(LedgerPosition::change)
                .thenComparingInt(LedgerPosition::entry);

        @Override
        public int compareTo(LedgerPosition other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * One committed version.
     *
     * @param content the version with its Kafka append time. If that is unknown, it has the entry's modification time.
     */
    public record LoggedVersion(ResourceRepository.Content content, LedgerPosition position, boolean isCurrent) {}

    /** Returns the stored versions of an entry, from the oldest to the given one. */
    public List<LoggedVersion> upTo(CurrentResourceVersion current) {
        List<LoggedVersion> all = session.list(
                "SELECT p.change_id, p.appended, p.author, e.body, e.ord, c.height, c.lane, c.seq,"
                        + " c.place AS change_place, e.place AS entry_place FROM entries e"
                        + " JOIN proposals p ON p.ord = e.ord JOIN changes c ON c.change_id = p.change_id"
                        + " WHERE e.card = ? AND e.id = ? AND e.type = ? ORDER BY c.seq, c.place",
                row -> version(row, current),
                current.card().value(),
                current.id(),
                current.type());
        return upToCurrent(all);
    }

    /** Drops the versions that follow the current one. */
    static List<LoggedVersion> upToCurrent(List<LoggedVersion> all) {
        int earlier =
                (int) all.stream().takeWhile(version -> !version.isCurrent()).count();
        return all.subList(0, Math.min(earlier + 1, all.size()));
    }

    /**
     * The version with which an entry was created.
     *
     * @param position an undecided version follows all committed ones, in the order of its arrival. This organization's
     *     versions that have not reached Kafka come last.
     * @param arrival the first Kafka append time. If that is unknown, it is the entry's modification time.
     */
    public record FirstVersion(ChangeId change, LedgerPosition position, Instant arrival) {}

    /** Finds the oldest stored version of an entry that is committed or undecided. */
    public Optional<FirstVersion> first(CardId card, String type, String id) {
        return session
                .list(
                        "SELECT p.change_id, e.ord, c.height, c.lane, c.seq, c.place AS change_place,"
                                + " e.place AS entry_place,"
                                + " c.change_id AS committed,"
                                + " CASE WHEN p.state = 'submitted' THEN 1 ELSE 0 END AS unsent,"
                                + " COALESCE(NULLIF(p.first_appended, 0), NULLIF(p.appended, 0),"
                                + " (SELECT MAX(r.changed) FROM current_entries n JOIN resources r ON r.ord = n.ord"
                                + " WHERE n.card = e.card AND n.type = e.type AND n.id = e.id))"
                                + " AS arrival FROM entries e"
                                + " JOIN proposals p ON p.ord = e.ord LEFT JOIN changes c ON c.change_id = p.change_id"
                                + " WHERE e.card = ? AND e.id = ? AND e.type = ?"
                                + " AND (c.change_id IS NOT NULL OR p.state IN ('submitted', 'pending', 'endorsed'))",
                        row -> new FirstVersion(
                                new ChangeId(row.getString("change_id")),
                                row.getString("committed") == null
                                        ? new LedgerPosition(
                                                Long.MAX_VALUE,
                                                row.getInt("unsent"),
                                                row.getLong("ord"),
                                                0,
                                                row.getInt("entry_place"))
                                        : position(row),
                                Instant.ofEpochMilli(row.getLong("arrival"))),
                        card.value(),
                        id,
                        type)
                .stream()
                .min(Comparator.comparing(FirstVersion::position));
    }

    private static LedgerPosition position(ResultSet row) throws SQLException {
        return new LedgerPosition(
                row.getLong("height"),
                row.getInt("lane"),
                row.getLong("seq"),
                row.getInt("change_place"),
                row.getInt("entry_place"));
    }

    private static LoggedVersion version(ResultSet row, CurrentResourceVersion current) throws SQLException {
        long appended = row.getLong("appended");
        return new LoggedVersion(
                new ResourceRepository.Content(
                        new ChangeId(row.getString("change_id")),
                        appended > 0 ? appended : current.changed(),
                        new OrganizationId(row.getString("author")),
                        StoredBodyCodec.decode(row.getBytes("body"))),
                position(row),
                row.getLong("ord") == current.version().ord());
    }
}
