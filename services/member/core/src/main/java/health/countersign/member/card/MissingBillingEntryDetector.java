package health.countersign.member.card;

import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.Section;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.profile.OfficeFinder;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.PartialCardTable;
import health.countersign.store.ledger.RestrictedChangeTable;

/** Detects that this organization may not have all claims, responses and payments of a card. */
public record MissingBillingEntryDetector(SqlSession session, CardId card) {

    /** Returns whether this organization has not received some entries of the card, or billing data has been erased. */
    public boolean lacksEntries() {
        return !new MissingContentTable(session).of(card).isEmpty()
                || new PartialCardTable(session)
                        .of(card).stream().anyMatch(cause -> cause != PartialCardTable.Cause.READER_ONLY)
                || new ErasureTable(session)
                        .of(card).stream()
                                .map(ErasureTable.LatestErasure::section)
                                .anyMatch(Section::holdsClaims);
    }

    /**
     * Returns whether the card has a claim, a response or a payment that is not encrypted for this organization. For a
     * provider or an office, the relationships of other providers do not count, because their accounts are separate.
     */
    boolean isWithheldFrom(LocalMember self) {
        return new CardTable(session).parties(card).filter(self::isAmong).isEmpty()
                // An account can have claims to several payers.
                || (new PayerAudience(self.epoch()).readsOnlyOwnClaims(self.id())
                        && new RestrictedChangeTable(session).hasWithheldClaims(card))
                || new RestrictedChangeTable(session)
                        .of(card).stream()
                                .flatMap(change -> RestrictedEntryAccess.findHeader(session, change).stream())
                                .anyMatch(header -> header.section().holdsClaims()
                                        && !self.reads(header)
                                        && concerns(header, self));
    }

    private boolean concerns(Header header, LocalMember self) {
        return header.relationship().stream()
                .allMatch(
                        sides -> new OfficeFinder(self.epoch(), session).isOfficeOn(card, self.id(), sides.provider()));
    }
}
