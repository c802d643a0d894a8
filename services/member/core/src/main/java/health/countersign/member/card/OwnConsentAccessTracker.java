package health.countersign.member.card;

import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.PartialCardTable;
import health.countersign.store.ledger.PartialCardTable.Cause;
import java.time.Instant;
import java.util.List;

/**
 * Tracks whether this organization can still read the cards to which it has access only through a patient's consent.
 * Each change lists the organizations that may read it by consent. This class checks that list when a change is
 * committed, to detect when this organization gains or loses access.
 */
public record OwnConsentAccessTracker(LocalMember self, SqlSession session, Instant now) {

    /**
     * Updates this organization's access to the card after a change is committed. If the change's content is available,
     * store that content on the card before calling this method.
     */
    public void onCommit(Proposal change) {
        Header header = change.header();
        if (!self.epoch().allows(ProtocolFeature.CONSENT)
                || self.isAmong(header.parties())
                || header.erasure().isPresent()) {
            return;
        }
        CardId card = header.card();
        PartialCardTable partial = new PartialCardTable(session);
        List<Cause> before = partial.of(card);
        boolean named = header.readers().contains(self.id());
        if (!named && !before.contains(Cause.READER_ONLY)) {
            return;
        }

        ConsentAccessEvaluator consents = new ConsentAccessEvaluator(self, session, card);
        if (!consents.permitted(now).containsKey(self.id()) && !(named && consents.isIncomplete())) {
            partial.add(card, Cause.READER_ONLY);
            partial.add(card, Cause.NO_LONGER_READER);
            // Stop waiting for the card's missing content. This organization no longer has the patient's consent, so no
            // other member will send it that content.
            MissingContentTable missing = new MissingContentTable(session);
            missing.of(card).forEach(each -> missing.remove(each.change()));
        } else if (!before.equals(List.of(Cause.READER_ONLY))) {
            before.forEach(cause -> partial.remove(card, cause));
            partial.add(card, Cause.READER_ONLY);
            new CommittedChangeTable(session)
                    .stream(card)
                            .forEach(earlier -> new CommittedContentApplier(self, session, now)
                                    .requestIfMissing(earlier.evidence().proposal()));
        } else if (!named) {
            // Request the content from other members. The patient has allowed this organization to read the card, but
            // the change's author did not know that yet, and left this organization off the change's list of readers.
            new CommittedContentApplier(self, session, now).requestIfMissing(change);
        }
    }
}
