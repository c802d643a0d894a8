package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.store.engine.SqlSession;
import java.util.List;

/** Queries the ids of a card's committed entries of one type, without reading the entries. */
public record EntryIdFinder(SqlSession session, CardId card, String type) {
    private static final String SELECT = "SELECT id FROM current_entries WHERE card = ? AND type = ?";

    public List<String> all() {
        return session.listByKey(SELECT, row -> row.getString(1), card.value(), type);
    }

    /**
     * Returns whether an entry has the given id, or that id with a suffix that starts with a hyphen.
     *
     * @param suffixLength the length of the suffix, including its hyphen
     */
    public boolean hasIdOrSuffixedId(String id, int suffixLength) {
        // Of the characters of an id, the hyphen is the first and the period the second.
        return FhirReference.isId(id)
                && session.exists(
                        SELECT + " AND id >= ? AND id < ? AND length(id) IN (?, ?) LIMIT 1",
                        card.value(),
                        type,
                        id,
                        id + ".",
                        id.length(),
                        id.length() + suffixLength);
    }

    /** Returns false if no id is a UUID of version 4. */
    public boolean mayHaveRandomUuid() {
        return session.exists(
                SELECT + " AND id LIKE '________-____-4___-____-____________' LIMIT 1", card.value(), type);
    }
}
