package health.countersign.member.erasure;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.ChangeContentEraser;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.HistoryGrantTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Applies an erasure to this organization's data. Also determines which members hold data of a card. */
public record ErasureApplier(LocalMember self, SqlSession session) {

    /**
     * Returns the organizations outside the card's current parties that may still hold data from the given sections.
     * These are former parties, and organizations that had access through the patient's consent. Only those that may
     * read at least one of the sections are included.
     */
    List<OrganizationId> otherHolders(CardId card, Parties parties, Set<Section> sections) {
        Epoch epoch = self.epoch();
        Set<OrganizationId> others = new TreeSet<>(new HistoryGrantTable(session).of(card));
        formerParties(card).forEach(former -> others.addAll(epoch.members(former)));
        return others.stream()
                .filter(other -> !epoch.isParty(parties, other))
                .filter(other ->
                        sections.stream().anyMatch(section -> epoch.document().reads(other, section)))
                .toList();
    }

    /** Returns whether a section has ever had a committed change. Changes with a relationship give it no keys. */
    boolean wasWritten(CardId card, Section section) {
        TouchVersionTable touches = new TouchVersionTable(session);
        return Stream.of(TouchKey.keys(section), TouchKey.erasure(section))
                        .anyMatch(name -> touches.exists(card, TouchKey.structural(card, name)))
                || new RestrictedChangeTable(session).hasChanges(card, section);
    }

    private Stream<Parties> formerParties(CardId card) {
        return new CommittedChangeTable(session)
                .stream(card)
                        .map(change -> change.evidence().header().parties())
                        .distinct();
    }

    /**
     * Deletes this organization's copy of the data that a committed erasure covers. Deletes nothing if:
     *
     * <ul>
     *   <li>this organization has left the consortium, or
     *   <li>this organization is a former party of the card and was not asked to approve the erasure.
     * </ul>
     */
    public void erase(Proposal erasure) {
        Header header = erasure.header();
        boolean unasked = !self.isInvolved(header)
                && self.reads(header.section())
                && formerParties(header.card()).anyMatch(self::isAmong);
        if (unasked || hasLeft(header)) {
            return;
        }
        if (header.erasure().orElseThrow().wholeCard()) {
            ErasureCardSet.of(session, header.card(), Section.IDENTITY).store(session);
        }
        boolean held = new ChangeContentEraser(session).erase(erasure);
        if (held || self.epoch().holders(header).contains(self.id())) {
            new ErasureTable(session).addPendingReceipt(erasure);
        }
    }

    /**
     * Returns whether this organization had already left the consortium when the erasure was committed. Its current
     * membership does not matter. A former member that replays the ledger must still apply the erasures from its time
     * as a member.
     */
    private boolean hasLeft(Header header) {
        Epoch epoch = self.epochContext(session, self.lane(header.card())).epoch();
        return epoch.document().organization(self.id()).isEmpty()
                && epoch.currentOrFormerMember(self.id()).isPresent();
    }
}
