package health.countersign.member.card;

import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.Session;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.MissingContents;
import health.countersign.store.ledger.PartialCards;
import health.countersign.store.ledger.PartialCards.Cause;
import java.time.Instant;
import java.util.List;

/**
 * Updates this organization's access to a card that it reads only by the patient's consent. Runs when committed changes
 * start or stop listing it as a reader.
 */
public record ConsentAccessUpdater(LocalMember self, Session session) {

    /**
     * Updates this organization's access to the card after a change is committed. If the change's content has arrived,
     * the caller must apply it to the card first.
     */
    public void onCommit(Proposal change, Instant now) {
        Header header = change.header();
        if (!self.epoch().allows(ProtocolFeature.CONSENT)
                || self.isAmong(header.parties())
                || header.erasure().isPresent()) {
            return;
        }
        CardId card = header.card();
        PartialCards partial = new PartialCards(session);
        List<Cause> before = partial.of(card);
        boolean named = header.readers().contains(self.id());
        if (!named && !before.contains(Cause.READER_ONLY)) {
            return;
        }
        Consents consents = new Consents(self, session, card);
        if (!consents.permitted(now).containsKey(self.id()) && !(named && consents.isIncomplete())) {
            partial.add(card, Cause.READER_ONLY);
            partial.add(card, Cause.NO_LONGER_READER);
            // Stop waiting for the card's missing content: without a consent, no other member will send it.
            MissingContents missing = new MissingContents(session);
            missing.of(card).forEach(each -> missing.remove(each.change()));
        } else if (!before.equals(List.of(Cause.READER_ONLY))) {
            before.forEach(cause -> partial.remove(card, cause));
            partial.add(card, Cause.READER_ONLY);
            new CommittedChangeTable(session)
                    .ofCard(card)
                    .forEach(earlier -> new EntryMaterializer(self, session)
                            .requestIfMissing(earlier.evidence().proposal()));
        } else if (!named) {
            // the change's author had not seen the consent yet, so request the content
            new EntryMaterializer(self, session).requestIfMissing(change);
        }
    }
}
