package health.countersign.member.card;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChange;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.HistoryGrantTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which organizations may receive a committed change of a card. The parties listed in the change's header may
 * receive the change. So may organizations that gained access later, by becoming a party or through the patient's
 * consent.
 */
public record PeerHistoryAccessPolicy(LocalMember self, SqlSession session, CardId card) {

    /**
     * Returns whether an organization may receive a committed change. The caller must also check that the organization
     * may read the change's section, because this method does not.
     */
    public boolean grantsAccess(Proposal change, OrganizationId organization) {
        return self.epoch().isParty(change.header().parties(), organization)
                || recipients(change.id()).contains(organization);
    }

    /**
     * Returns the organizations that have access to a change: its parties, and those that were granted access later.
     * The set is empty until the change is committed.
     */
    public Set<OrganizationId> recipients(ChangeId change) {
        Set<OrganizationId> recipients = new HashSet<>();
        new CommittedChangeTable(session).find(change).ifPresent(committed -> {
            recipients.addAll(self.epoch().members(committed.evidence().header().parties()));
            recipients.addAll(new HistoryGrantTable(session).of(self.epoch(), committed));
        });
        return recipients;
    }

    /**
     * Returns the committed changes that created new encryption keys for a section, latest first. Erased changes are
     * left out.
     */
    public List<Proposal> keyChanges(Section section) {
        return versions(TouchKey.keys(section)).stream()
                .map(change -> change.evidence().proposal())
                .filter(change -> change.header().section() == section && !self.isErased(session, change.header()))
                .toList();
    }

    /** Returns whether an organization is a party of the card according to the ledger, or has been one. */
    public boolean isOrWasParty(OrganizationId organization) {
        return versions(TouchKey.CARD).stream()
                .flatMap(change -> change.evidence().header().newParties().stream())
                .anyMatch(parties -> self.epoch().isParty(parties, organization));
    }

    /** Returns the committed changes of a structural item, latest first. */
    List<CommittedChange> versions(String name) {
        CommittedChangeTable changes = new CommittedChangeTable(session);
        List<CommittedChange> versions = new ArrayList<>();
        Optional<CommittedChange> next = new TouchVersionTable(session)
                .current(card, TouchKey.structural(card, name))
                .flatMap(changes::find);
        while (next.isPresent()) {
            versions.add(next.get());
            next = next.get()
                    .evidence()
                    .header()
                    .structuralTouch(name)
                    .flatMap(Touch::base)
                    .flatMap(changes::find);
        }
        return versions;
    }
}
