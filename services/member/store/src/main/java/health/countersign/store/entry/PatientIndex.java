package health.countersign.store.entry;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable.EntryVersion;
import java.util.List;
import java.util.Optional;

/** Finds cards by their Patient entries, regardless of which organization wrote them. */
public record PatientIndex(SqlSession session) {
    static final String TYPE = "Patient";

    private static final int BATCH_SIZE = 500;
    private static final String OPEN = "p.state IN ('submitted', 'pending', 'endorsed')";

    /**
     * Returns a page of the cards whose Patient has the given id or identifier. The search covers committed and pending
     * Patient entries, provided that this organization can read them. The page is in card id order and starts after
     * {@code after}.
     */
    public List<CardId> cards(PatientIdOrIdentifierKey key, Optional<CardId> after, int limit) {
        return cards(key, after, limit, OPEN);
    }

    /**
     * Returns the cards whose Patient has the given id or identifier. The search also covers Patients in proposals that
     * have expired.
     */
    public List<CardId> all(PatientIdOrIdentifierKey key, Optional<CardId> after, int limit) {
        return cards(
                key,
                after,
                limit,
                "(" + OPEN + " OR (p.state = 'expired' AND" + PendingEntryFinder.NOT_SUPERSEDED + "))");
    }

    private List<CardId> cards(PatientIdOrIdentifierKey key, Optional<CardId> after, int limit, String states) {
        return session.listByKey(
                "SELECT DISTINCT e.card FROM patient_index i JOIN entries e ON e.ord = i.ord AND e.place = i.place"
                        + " JOIN proposals p ON p.ord = e.ord LEFT JOIN current_entries c"
                        + " ON c.card = e.card AND c.type = e.type AND c.id = e.id AND c.ord = e.ord"
                        + " WHERE i.digest = ? AND e.card > ?"
                        + " AND (c.ord IS NOT NULL OR " + states + ")"
                        + " ORDER BY e.card LIMIT ?",
                row -> new CardId(row.getString(1)),
                key.digest().hex(),
                after.map(CardId::value).orElse(""),
                limit);
    }

    /**
     * Indexes the next batch of Patient entries that an earlier release stored.
     *
     * @return whether more entries may remain to be indexed
     */
    public boolean catchUp() {
        List<EntryVersion> unindexed = session.list(
                EntryTable.SELECT + " WHERE e.type = 'Patient' AND e.listed = 0 ORDER BY e.ord, e.place LIMIT ?",
                EntryTable::row,
                BATCH_SIZE);
        unindexed.forEach(patient -> add(patient.change(), patient.position(), patient.id(), patient.body()));
        session.updateEach(
                "UPDATE entries SET listed = 1 WHERE ord = (SELECT ord FROM proposals WHERE change_id = ?)"
                        + " AND place = ?",
                unindexed.stream()
                        .map(patient -> new Object[] {patient.change().hex(), patient.position()})
                        .toList());
        return unindexed.size() == BATCH_SIZE;
    }

    void add(ChangeId change, int position, String id, Bytes resource) {
        session.updateEach(
                "INSERT INTO patient_index (digest, ord, place) VALUES"
                        + " (?, (SELECT ord FROM proposals WHERE change_id = ?), ?) ON CONFLICT DO NOTHING",
                PatientIdOrIdentifierKey.of(id, resource)
                        .map(key -> new Object[] {key.digest().hex(), change.hex(), position})
                        .toList());
    }
}
