package health.countersign.member.readmodel;

import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.Section;
import health.countersign.domain.SharingRestriction;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.bulk.CardAccessChangeTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.PartialCardTable;
import health.countersign.store.proposal.RestrictionTable;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Detects that a committed change alters this organization's access to a card, and records that for bulk exports. */
record CardAccessChangeRecorder(LocalMember self, SqlSession session) {
    /** The facts that decide whether an export includes a card's resources. */
    private record Access(Set<SharingRestriction> restrictions, boolean isReader, boolean isFormerParty) {}

    /** Runs the step that applies a change, and compares the access before and after it. */
    void around(Header header, Runnable apply) {
        if (header.section() != Section.CONSENT
                && header.handover().isEmpty()
                && header.erasure().isEmpty()) {
            apply.run();
            return;
        }
        CardId card = header.card();
        Access before = access(card);
        apply.run();
        CardAccessChangeTable changes = new CardAccessChangeTable(session);
        boolean isOrWasParty = self.isAmong(header.parties())
                || header.handover()
                        .filter(next -> next.parties().contains(self.id()))
                        .isPresent()
                || before.isFormerParty()
                || changes.last(card).isPresent();
        if (isOrWasParty && !before.equals(access(card))) {
            changes.add(card);
        }
    }

    private Access access(CardId card) {
        List<PartialCardTable.Cause> causes = new PartialCardTable(session).of(card);
        return new Access(
                new RestrictionTable(session)
                        .current(card).stream()
                                .map(RestrictionTable.StoredRestriction::terms)
                                .filter(terms -> terms.appliesTo(self.id()))
                                .collect(Collectors.toSet()),
                causes.contains(PartialCardTable.Cause.READER_ONLY),
                causes.contains(PartialCardTable.Cause.NO_LONGER_PARTY));
    }
}
