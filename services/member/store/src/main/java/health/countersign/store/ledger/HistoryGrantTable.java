package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.store.engine.SqlSession;
import java.util.Set;

/**
 * Stores which organizations were granted access to a card's earlier content, either by becoming a party or by the
 * patient's consent.
 */
public record HistoryGrantTable(SqlSession session) {

    /** Records the organizations that gain access to a card through the given committed change. */
    public void add(CommittedChange change) {
        Header header = change.evidence().header();
        header.readers().forEach(reader -> add(change, reader, true));
        header.handover()
                .ifPresent(handover -> handover.parties().forEach(party -> add(change, party, handover.history())));
    }

    private void add(CommittedChange change, OrganizationId reader, boolean withHistory) {
        session.update(
                "INSERT INTO card_readers (card, organization, whole, seq, place) VALUES (?, ?, ?, ?, ?)"
                        + " ON CONFLICT (card, organization, whole)"
                        + " DO UPDATE SET seq = excluded.seq, place = excluded.place",
                change.evidence().header().card().value(),
                reader.value(),
                withHistory ? 1 : 0,
                change.position().seq(),
                change.place());
    }

    /**
     * Returns whether a section's existing content is always shared with a new party of the card. This is true for the
     * identity and consent sections, even if the rest of the card's history is withheld.
     */
    public static boolean isAlwaysShared(Section section) {
        return section == Section.IDENTITY || section == Section.CONSENT;
    }

    /**
     * Returns the organizations that were granted access to the content of a committed change. The access was granted
     * either by the change itself or by a later change to the same card.
     */
    public Set<OrganizationId> of(CommittedChange change) {
        Header header = change.evidence().header();
        return Set.copyOf(session.list(
                "SELECT organization FROM card_readers WHERE card = ? AND whole >= ? AND (seq, place) >= (?, ?)",
                row -> new OrganizationId(row.getString(1)),
                header.card().value(),
                isAlwaysShared(header.section()) ? 0 : 1,
                change.position().seq(),
                change.place()));
    }

    /**
     * Returns all organizations that were ever granted access to a card, either by a change of its parties or by the
     * patient's consent.
     */
    public Set<OrganizationId> of(CardId card) {
        return Set.copyOf(session.list(
                "SELECT organization FROM card_readers WHERE card = ?",
                row -> new OrganizationId(row.getString(1)),
                card.value()));
    }
}
