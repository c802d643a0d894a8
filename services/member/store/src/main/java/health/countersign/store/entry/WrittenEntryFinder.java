package health.countersign.store.entry;

import health.countersign.domain.ChangeId;
import health.countersign.store.engine.SqlSession;
import java.util.List;

/** Finds the entries that a committed change wrote, without reading their content. */
public record WrittenEntryFinder(SqlSession session) {
    private static final String QUERY = "SELECT " + CurrentResourceVersion.COLUMNS
            + ", CASE WHEN r.ord = p.ord THEN r.changed ELSE p.appended END, NOT EXISTS (SELECT 1 FROM entries o"
            + " JOIN proposals op ON op.ord = o.ord JOIN changes oc ON oc.change_id = op.change_id"
            + " WHERE o.card = e.card AND o.id = e.id AND o.type = e.type AND o.ord <> e.ord"
            + " AND (oc.seq, oc.place) < (c.seq, c.place))"
            + " FROM proposals p CROSS JOIN changes c CROSS JOIN entries e CROSS JOIN resources r"
            + " WHERE p.change_id = ? AND c.change_id = p.change_id AND e.ord = p.ord"
            + " AND r.card = e.card AND r.id = e.id AND r.type = e.type ORDER BY e.place";

    /**
     * An entry that a change wrote.
     *
     * @param resource the entry's current version, which a later change may have written
     * @param changed the time of the written version, as in {@link ResourceRepository#versions}
     * @param created whether the written version is the entry's first
     */
    public record WrittenEntry(CurrentResourceVersion resource, long changed, boolean created) {}

    /** Returns the entries in the order in which the change lists them. */
    public List<WrittenEntry> of(ChangeId change) {
        return session.listByKey(
                QUERY,
                row -> new WrittenEntry(
                        CurrentResourceVersion.rows(session).read(row), row.getLong(9), row.getBoolean(10)),
                change.hex());
    }
}
