package health.countersign.member.card;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.bulk.RemovedResourceLog;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentEntryPager;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryKey;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.TouchVersionTable;
import health.countersign.store.receivable.StaleReceivableTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Updates the read model for committed restricted changes whose content this organization does not have. */
public record WithheldChangeApplier(LocalMember self, SqlSession session, Instant now) {

    /**
     * Stops showing the entries that a change has replaced, and requests the change if this organization may read it.
     */
    void onWithheld(Proposal change) {
        hideReplacedEntries(change);
        if (!CommittedContentApplier.hasContent(session, change.id())) {
            updateRequest(change);
        }
    }

    /** Updates the requests for a card's restricted changes after a Consent has changed, begun or ended. */
    public void onConsentsChanged(CardId card) {
        new RestrictedChangeTable(session)
                .of(card).stream()
                        .filter(change -> !CommittedContentApplier.hasContent(session, change))
                        .flatMap(change -> new CommittedChangeTable(session).find(change).stream())
                        .map(committed -> committed.evidence().proposal())
                        .filter(change -> !self.isErased(session, change.header()))
                        .forEach(this::updateRequest);
    }

    /**
     * Lists a change as missing for as long as this organization needs something from it: either its content, or the
     * section keys that the change introduced.
     */
    void updateRequest(Proposal change) {
        Header header = change.header();
        boolean sectionReader = self.reads(header.section())
                && (self.isAddressed(header)
                        || new PeerHistoryAccessPolicy(self, session, header.card()).grantsAccess(change, self.id()));
        boolean lacksSectionKeys = header.createsKeys()
                && new SectionKeyTable(session)
                        .of(header.card(), header.section(), change.id())
                        .isEmpty();
        MissingContentTable missing = new MissingContentTable(session);
        if (sectionReader
                && (lacksSectionKeys || new RestrictedEntryAccess(self, session).mayRead(change, self.id(), now))) {
            missing.add(change.id(), header.card(), header.section());
        } else if (missing.contains(change.id())) {
            missing.remove(change.id());
            if (new RestrictedChangeTable(session).key(change.id()).isEmpty()) {
                new ProposalTable(session).setContentState(change.id(), ContentState.CLOSED);
            }
        }
    }

    private void hideReplacedEntries(Proposal change) {
        Header header = change.header();
        CardId card = header.card();
        Set<TouchKey> replaced = header.contentTouches().stream()
                .filter(touch -> touch.base()
                        .filter(base -> header.relationship().isEmpty() || new EntryTable(session).contains(base))
                        .isPresent())
                .map(Touch::key)
                .filter(key -> new TouchVersionTable(session).current(card, key).equals(Optional.of(change.id())))
                .collect(Collectors.toSet());
        Optional<Bytes> index = new ChangeKeyFinder(self, session).index(card, header.section());
        if (replaced.isEmpty() || index.isEmpty()) {
            return;
        }
        List<EntryKey> hidden = new CurrentEntryPager(session, card)
                .keys()
                .filter(entry -> replaced.contains(TouchKey.of(index.get().array(), entry.name())))
                .toList();
        for (EntryKey entry : hidden) {
            // The removed entry no longer leads to its account, so all accounts must be computed again.
            new StaleReceivableTable(session).mark(card);
            new RemovedResourceLog(session).addWithheld(card, entry.type(), entry.id());
            new RestrictedChangeTable(session).withholdEntry(card, entry.type(), entry.id());
        }
    }
}
