package health.countersign.member.audit;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.HistoryGrantTable;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds every organization that ever held a card: its current and former parties, and its readers by consent. */
public record CardHolderFinder(LocalMember self, SqlSession session) {

    /** Returns the holders in the order of their ids. The set is empty if this organization never held the card. */
    public SortedSet<OrganizationId> of(CardId card) {
        SortedSet<OrganizationId> holders = new TreeSet<>();
        if (self.visibleParties(session, card).isEmpty()) {
            return holders;
        }
        // A card's first change names its initial parties. Every later holder has a history grant.
        CommittedChangeTable changes = new CommittedChangeTable(session);
        changes.transactionRefs(card, Optional.empty(), 1).stream()
                .flatMap(first -> changes.find(first.change()).stream())
                .map(opening ->
                        self.epoch().explicitParties(opening.evidence().header().parties()))
                .forEach(parties -> holders.addAll(parties.listed().orElseThrow()));
        holders.addAll(new HistoryGrantTable(session).of(card));
        return holders;
    }
}
