package health.countersign.member.reviewer;

import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.Section;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.StoredProposal.Summary;

/**
 * Describes whether this organization has received enough of a card's content to review a change. Review rules compare
 * a change with the card's entries. If entries are missing, the rules may overlook a defect, or report a defect that
 * does not exist.
 */
enum ReviewReadiness {
    /** The review can proceed, because this organization has all of the card's content that it is entitled to read. */
    READY,
    /** This organization has the card's Patient, but lacks the content of some of the card's committed changes. */
    HISTORY_MISSING,
    /**
     * The review must wait. This organization is missing either the card's Patient, or the content of a pending change
     * that the reviewed change depends on.
     */
    BLOCKED;

    private static final String PATIENT = "Patient";

    static ReviewReadiness of(LocalMember self, SqlSession session, Header header) {
        if (header.dependencies().stream()
                .flatMap(need -> new ProposalTable(session).summary(need).stream())
                .anyMatch(need -> need.card().equals(header.card()) && isAwaited(self, session, need))) {
            return BLOCKED;
        }
        CardId card = header.card();
        MissingContentTable missing = new MissingContentTable(session);
        boolean historyMissing = missing.isAwaited(card);
        boolean openingUndecided =
                !header.opensCard() && new CardTable(session).parties(card).isEmpty();
        if (!historyMissing && !openingUndecided) {
            return READY;
        }
        boolean patientAwaited = self.reads(Section.IDENTITY)
                && !hasPatient(session, card)
                && (openingUndecided || missing.isAwaited(card, Section.IDENTITY));
        if (patientAwaited) {
            return BLOCKED;
        }
        return historyMissing ? HISTORY_MISSING : READY;
    }

    /**
     * Returns whether a review must wait for {@code need}, a change on which the reviewed change depends. Waiting is
     * necessary only while {@code need} is pending and its entries are not stored locally.
     *
     * <p>Normally the wait also ends once this organization has approved or refused {@code need}. A change to the
     * identity section is awaited until its final outcome, because it can add a Patient or replace the card's parties.
     */
    private static boolean isAwaited(LocalMember self, SqlSession session, Summary need) {
        return !need.state().isFinal()
                && self.reads(need.section())
                && !new EntryTable(session).contains(need.change())
                && (need.section() == Section.IDENTITY
                        || new ReviewResponseTable(session).own(need.change()).isEmpty())
                && !isOfOtherRelationship(self, session, need);
    }

    private static boolean isOfOtherRelationship(LocalMember self, SqlSession session, Summary need) {
        return RestrictedEntryAccess.findHeader(session, need.change())
                .filter(header -> header.relationship().isPresent() && header.isWithheldFrom(self.id()))
                .isPresent();
    }

    private static boolean hasPatient(SqlSession session, CardId card) {
        EntryTable entries = new EntryTable(session);
        return !entries.current(card, PATIENT).isEmpty()
                || !entries.proposed(card, PATIENT, false).isEmpty();
    }
}
