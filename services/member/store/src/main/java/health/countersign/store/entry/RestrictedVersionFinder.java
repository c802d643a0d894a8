package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable.EntryVersion;
import java.util.ArrayList;
import java.util.List;

/** Finds the versions of medical entries that are restricted, and that this organization can read. */
public record RestrictedVersionFinder(SqlSession session) {

    /** Returns the committed and the pending restricted versions on a card, including superseded ones. */
    public List<EntryVersion> of(CardId card) {
        List<EntryVersion> versions = new ArrayList<>(session.list(
                EntryTable.SELECT + " WHERE p.change_id IN"
                        + " (SELECT change_id FROM restricted_entries WHERE card = ? AND section = 'medical')",
                EntryTable::row,
                card.value()));
        versions.addAll(session.list(
                EntryTable.SELECT + " WHERE p.ord IN (SELECT ord FROM pending_touches WHERE card = ?)"
                        + " AND p.section = 'medical'"
                        + " AND EXISTS (SELECT 1 FROM restricted_keys k WHERE k.change_id = p.change_id)",
                EntryTable::row,
                card.value()));
        return versions;
    }
}
