package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Stores the pairs of cards whose Patients may describe the same person. The stored pairs can include cards that have
 * since been linked or marked as two different people, because the table does not track these decisions. Callers must
 * filter out such pairs.
 */
public record DuplicateCandidateTable(SqlSession session) {
    private static final double PERCENT = 100;

    /**
     * Two cards that may belong to the same person.
     *
     * @param score the best match score of their Patients, from 0.5 to 1
     */
    public record Pair(CardId card, CardId other, double score) {}

    /**
     * Returns the possible duplicates of a card as pairs of cards, highest similarity score first. In each pair, {@link
     * Pair#card} is the given card.
     */
    public List<Pair> of(CardId card) {
        return session.list(
                "SELECT own, candidate, MAX(percent) FROM"
                        + " (SELECT card AS own, other AS candidate, percent FROM duplicate_candidates WHERE card = ?"
                        + " UNION ALL SELECT other, card, percent FROM duplicate_candidates WHERE other = ?) pairs"
                        + " GROUP BY own, candidate ORDER BY MAX(percent) DESC, candidate",
                DuplicateCandidateTable::row,
                card.value(),
                card.value());
    }

    /**
     * Returns a page of all pairs, ordered by card ids. Each pair appears once, with the lower card id first.
     *
     * @param after the last pair of the previous page; its score is ignored
     */
    public List<Pair> page(Optional<Pair> after, int limit) {
        return session.list(
                "SELECT card, other, MAX(percent) FROM duplicate_candidates WHERE (card, other) > (?, ?)"
                        + " GROUP BY card, other ORDER BY card, other LIMIT ?",
                DuplicateCandidateTable::row,
                after.map(pair -> pair.card().value()).orElse(""),
                after.map(pair -> pair.other().value()).orElse(""),
                limit);
    }

    void add(CurrentResourceVersion patient, List<PatientSimilarityIndex.Hit> similar) {
        session.updateEach(
                "INSERT INTO duplicate_candidates (card, other, ord, place, other_ord, other_place, percent)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                similar.stream()
                        .map(hit -> values(patient, hit.patient(), hit.match().score()))
                        .toList());
    }

    private static Object[] values(CurrentResourceVersion patient, CurrentResourceVersion other, double score) {
        if (patient.card().compareTo(other.card()) > 0) {
            return values(other, patient, score);
        }
        return new Object[] {
            patient.card().value(),
            other.card().value(),
            patient.version().ord(),
            patient.version().place(),
            other.version().ord(),
            other.version().place(),
            (int) Math.round(score * PERCENT)
        };
    }

    void remove(CurrentResourceVersion.Version patient) {
        session.update("DELETE FROM duplicate_candidates WHERE ord = ? AND place = ?", patient.ord(), patient.place());
        session.update(
                "DELETE FROM duplicate_candidates WHERE other_ord = ? AND other_place = ?",
                patient.ord(),
                patient.place());
    }

    private static Pair row(ResultSet row) throws SQLException {
        return new Pair(new CardId(row.getString(1)), new CardId(row.getString(2)), row.getInt(3) / PERCENT);
    }
}
