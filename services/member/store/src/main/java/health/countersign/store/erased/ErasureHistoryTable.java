package health.countersign.store.erased;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.store.engine.SqlSession;
import java.util.Collection;
import java.util.List;

/** Stores which sections of which cards this organization has erased, and when. */
public record ErasureHistoryTable(SqlSession session) {

    /**
     * The erasure of one section. The identity section is erased only together with the whole card.
     *
     * @param at the time, in epoch milliseconds, up to which the data was erased
     */
    public record ErasedSection(Section section, long at) {
        boolean isWholeCard() {
            return section == Section.IDENTITY;
        }
    }

    /** Stores an erasure. Returns false, and changes nothing, if it is already stored. */
    public boolean add(CardId card, String erasure, Collection<Section> sections, long at) {
        if (contains(card, erasure)) {
            return false;
        }
        session.updateEach(
                "INSERT INTO erasure_history (card, erasure, section, at) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
                sections.stream()
                        .map(section -> new Object[] {card.value(), erasure, section.wire(), at})
                        .toList());
        return true;
    }

    /** Returns whether this organization has carried out an erasure, possibly before its read model was rebuilt. */
    public boolean contains(CardId card, String erasure) {
        return session.exists("SELECT 1 FROM erasure_history WHERE card = ? AND erasure = ?", card.value(), erasure);
    }

    public List<ErasedSection> of(CardId card) {
        return session.list(
                "SELECT section, at FROM erasure_history WHERE card = ?",
                row -> new ErasedSection(Section.of(row.getString(1)), row.getLong(2)),
                card.value());
    }

    /** Returns a string that changes with each erasure. It is empty if this organization has erased nothing. */
    public String revision() {
        return session.one(
                        "SELECT count(*), MAX(at) FROM erasure_history",
                        row -> row.getLong(1) == 0 ? "" : row.getLong(1) + "-" + row.getLong(2))
                .orElseThrow();
    }
}
