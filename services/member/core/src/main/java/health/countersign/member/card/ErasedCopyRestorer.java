package health.countersign.member.card;

import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.erased.ErasedCopyTable;
import health.countersign.store.ledger.CommittedChange;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Instant;

/**
 * Restores a card that this organization has erased from its own storage, when the card is given to it again. The other
 * parties assume that the organization still has what it once received, so it requests all of that content from them.
 */
public record ErasedCopyRestorer(LocalMember self, SqlSession session, Instant now) {

    /**
     * Ends the erasure if a committed change makes this organization a party or a reader of the card again. Call this
     * after the change's grants of access have been stored.
     */
    public void onCommit(CommittedChange change) {
        Header header = change.evidence().header();
        boolean givesAccess = header.readers().contains(self.id())
                || header.handover()
                        .filter(handover -> handover.parties().contains(self.id()))
                        .isPresent();
        if (givesAccess
                && new ErasedCopyTable(session)
                        .endIfBefore(header.card(), change.position().seq())) {
            PeerHistoryAccessPolicy access = new PeerHistoryAccessPolicy(self, session, header.card());
            new CommittedChangeTable(session)
                    .stream(header.card())
                            .map(earlier -> earlier.evidence().proposal())
                            .filter(earlier -> !self.isErased(session, earlier.header()))
                            .forEach(earlier -> restore(earlier, access));
        }
    }

    private void restore(Proposal change, PeerHistoryAccessPolicy access) {
        ProposalTable proposals = new ProposalTable(session);
        if (proposals
                .find(change.id())
                .map(StoredProposal::content)
                .filter(ContentState.ERASED::equals)
                .isPresent()) {
            proposals.setContentState(change.id(), ContentState.CLOSED);
        }
        if (access.grantsAccess(change, self.id())) {
            new CommittedContentApplier(self, session, now).requestIfMissing(change);
        }
    }
}
