package health.countersign.member.card;

import health.countersign.domain.CardId;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.HistoryScope;
import health.countersign.domain.Parties;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.PartialCardTable;
import health.countersign.store.ledger.PartialCardTable.Cause;
import health.countersign.store.ledger.RevokedAdmissionTable;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.RestrictionTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Applies a committed handover to this organization's database. A handover is a change that replaces the list of
 * organizations that share a card.
 */
public record CardHandoverApplier(LocalMember self, SqlSession session, Instant now) {

    /**
     * Returns whether the list of parties in a change's header is outdated. The list becomes outdated when another
     * change updates the card's parties and is committed first.
     */
    public static boolean hasOutdatedParties(SqlSession session, Header header) {
        return new CardTable(session)
                        .parties(header.card())
                        .filter(now -> !now.equals(header.parties()))
                        .isPresent()
                && wasHandedOver(session, header.card());
    }

    private static boolean wasHandedOver(SqlSession session, CardId card) {
        return new TouchVersionTable(session)
                .current(card, TouchKey.structural(card, TouchKey.CARD))
                .flatMap(new CommittedChangeTable(session)::find)
                .flatMap(last -> last.evidence().header().handover())
                .isPresent();
    }

    /**
     * Applies a committed change that gives a card new parties. The change may give this organization access to the
     * card's earlier content. In that case the content is marked as missing, so that it is requested from other
     * organizations.
     */
    public void apply(Header header, Handover handover) {
        CardId card = header.card();
        new CardTable(session).handOver(card, Parties.of(handover.parties()));
        PartialCardTable partial = new PartialCardTable(session);
        if (handover.parties().contains(self.id())) {
            HistoryScope scope = HistoryScope.granted(self.epoch(), header, self.id());
            new CommittedChangeTable(session)
                    .stream(card)
                            .map(earlier -> earlier.evidence().proposal())
                            .filter(earlier -> scope.covers(self.epoch(), earlier.header()))
                            .forEach(new CommittedContentApplier(self, session, now)::requestIfMissing);
            Stream.of(Cause.NO_LONGER_PARTY, Cause.READER_ONLY, Cause.NO_LONGER_READER)
                    .forEach(cause -> partial.remove(card, cause));
            if (!self.isAmong(header.parties())) {
                new RevokedAdmissionTable(session).remove(card);
            }
            if (scope != HistoryScope.IDENTITY) {
                partial.remove(card, Cause.HISTORY_NOT_SHARED);
            } else if (!self.isAmong(header.parties())) {
                partial.add(card, Cause.HISTORY_NOT_SHARED);
            }
        } else if (self.isAmong(header.parties())) {
            partial.add(card, Cause.NO_LONGER_PARTY);
            // An excluded host returns with its sites when the exclusion ends.
            if (new RestrictionTable(session)
                    .current(card).stream().noneMatch(stored -> stored.terms().appliesTo(self.id()))) {
                new SiteCardTable(session).onHostRemoved(self.id(), header);
            }
        }
    }
}
