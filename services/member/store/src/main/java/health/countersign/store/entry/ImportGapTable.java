package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.store.engine.SqlSession;
import java.util.List;

/** Stores the {@link ImportGap import gaps} of cards beside the audit log, where a rebuild does not delete them. */
public record ImportGapTable(SqlSession session) {
    /** Returns whether no card has a gap, not even a dismissed one. */
    public boolean isEmpty() {
        return session.one("SELECT 1 FROM import_gaps LIMIT 1", row -> true).isEmpty();
    }

    /** Returns the gaps of a card that nobody has dismissed, oldest first. */
    public List<ImportGap> open(CardId card) {
        return select("dismissed_by IS NULL AND card = ? ORDER BY recorded, id", card);
    }

    /** Returns the gaps of a card, including the dismissed ones. */
    public List<ImportGap> all(CardId card) {
        return select("card = ?", card);
    }

    private List<ImportGap> select(String condition, CardId card) {
        return session.list(
                "SELECT id, origin, type, title, confidential FROM import_gaps WHERE " + condition,
                row -> new ImportGap(
                        new Digest(row.getString(1).substring(row.getString(1).indexOf(' ') + 1)),
                        new Digest(row.getString(2)),
                        row.getString(3),
                        row.getString(4),
                        row.getInt(5) != 0),
                card.value());
    }

    /**
     * Adds gaps to a card. A dismissed gap stays dismissed unless its title changes, so that a nightly export does not
     * raise it again.
     */
    public void add(CardId card, List<ImportGap> gaps) {
        long seq = lastSeq(card);
        session.updateEach(
                """
                INSERT INTO import_gaps (card, id, origin, type, title, confidential, seq) VALUES (?, ?, ?, ?, ?, ?, ?)
                ON CONFLICT (card, id) DO UPDATE SET origin = excluded.origin, type = excluded.type,
                    title = excluded.title, confidential = excluded.confidential, seq = excluded.seq,
                    dismissed_by = CASE WHEN import_gaps.title = excluded.title THEN import_gaps.dismissed_by END""",
                gaps.stream()
                        .map(gap -> new Object[] {
                            card.value(),
                            storedId(gap.id()),
                            gap.origin().hex(),
                            gap.type(),
                            gap.title(),
                            gap.confidential() ? 1 : 0,
                            seq
                        })
                        .toList());
    }

    /** Hides gaps of a card, and records the user who decided that. Unknown ids are ignored. */
    public void dismiss(CardId card, List<Digest> ids, String user) {
        session.updateEach(
                "UPDATE import_gaps SET dismissed_by = ? WHERE card = ? AND id LIKE ? AND dismissed_by IS NULL",
                ids.stream()
                        .map(id -> new Object[] {user, card.value(), idPattern(id)})
                        .toList());
    }

    /** Removes gaps of a card, because their entries have been stored. */
    public void remove(CardId card, List<ImportGap> gaps) {
        session.updateEach(
                "DELETE FROM import_gaps WHERE card = ? AND id LIKE ?",
                gaps.stream()
                        .map(gap -> new Object[] {card.value(), idPattern(gap.id())})
                        .toList());
    }

    /** Removes the gaps with the given origin from all cards. A site removes only its own. */
    public void removeOrigin(Digest origin) {
        session.update(
                "DELETE FROM import_gaps WHERE origin = ? AND id LIKE ?",
                origin.hex(),
                session.site().map(site -> site + " %").orElse("%"));
    }

    /** Removes all gaps of a card. */
    public void removeCard(CardId card) {
        session.update("DELETE FROM import_gaps WHERE card = ?", card.value());
    }

    /**
     * Removes the gaps in the sections that a committed erasure covers. A gap that was recorded after the erasure
     * remains, because a rebuild of the read model replays the erasure.
     */
    public void erase(Proposal erasure) {
        CardId card = erasure.header().card();
        long seq = session.one(
                        "SELECT seq FROM changes WHERE change_id = ?",
                        row -> row.getLong(1),
                        erasure.id().hex())
                .orElse(Long.MAX_VALUE);
        String delete = "DELETE FROM import_gaps WHERE card = ? AND seq < ? AND type ";
        if (erasure.header().erases().contains(Section.MEDICAL)) {
            session.update(delete + "<> 'Consent'", card.value(), seq);
        }
        if (erasure.header().erases().contains(Section.CONSENT)) {
            session.update(delete + "= 'Consent'", card.value(), seq);
        }
    }

    private long lastSeq(CardId card) {
        return session.one("SELECT MAX(seq) FROM changes WHERE card = ?", row -> row.getLong(1), card.value())
                .orElseThrow();
    }

    /** The stored id of a site's gap starts with the site, so that two sites can have the same gap on a card. */
    private String storedId(Digest id) {
        return session.site().map(site -> site + " ").orElse("") + id.hex();
    }

    /** A site changes only its own gaps, and the member those of all sites. */
    private String idPattern(Digest id) {
        return session.site().isPresent() ? storedId(id) : "%" + id.hex();
    }
}
