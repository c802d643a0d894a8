package health.countersign.member.readmodel;

import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Section;
import health.countersign.member.card.CardHandoverApplier;
import health.countersign.member.card.CommittedContentApplier;
import health.countersign.member.card.ErasedCopyRestorer;
import health.countersign.member.card.OwnConsentAccessTracker;
import health.countersign.member.card.PartyWorkScheduler;
import health.countersign.member.erasure.ErasureApplier;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.ClaimCheckQueue;
import health.countersign.store.ledger.CommittedChange;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.HistoryGrantTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.ledger.RestrictionCheckQueue;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.RestrictionTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Instant;

/** Applies a valid committed change to the read model. */
public record ChangeApplier(LocalMember self, SqlSession session) {

    /**
     * Applies a committed change to this organization's local database of cards.
     *
     * @param now the time at which the validity of consents is evaluated
     */
    public void apply(CommittedChange change, Instant now) {
        new CardAccessChangeRecorder(self, session).around(change.evidence().header(), () -> store(change, now));
    }

    private void store(CommittedChange change, Instant now) {
        Proposal proposal = change.evidence().proposal();
        Header header = proposal.header();
        new CommittedChangeTable(session).add(change);
        new TouchVersionTable(session).commit(proposal);
        if (header.opensCard()) {
            new CardTable(session).open(proposal);
        }
        new ProposalTable(session).committed(proposal.id());
        new HistoryGrantTable(session).add(self.epoch(), change);
        new RestrictionTable(session).add(proposal);
        if (header.audience().isPresent() && !new ErasureTable(session).cover(header)) {
            new RestrictedChangeTable(session).add(proposal);
            scheduleClaimChecks(header, now);
        }
        new ErasedCopyRestorer(self, session, now).onCommit(change);
        new CommittedContentApplier(self, session, now).materializeLatest(proposal);
        new OwnConsentAccessTracker(self, session, now).onCommit(proposal);
        header.handover().ifPresent(next -> new CardHandoverApplier(self, session, now).apply(header, next));
        if (header.erasure().isPresent()) {
            new ErasureApplier(self, session).erase(proposal);
        }
        if (header.erases().contains(Section.CONSENT)) {
            new RestrictionTable(session).removeAll(header.card());
        }
        boolean affectsRestrictions =
                header.section() == Section.CONSENT || header.handover().isPresent();
        if (affectsRestrictions && self.epoch().allows(ProtocolFeature.RESTRICTIONS) && self.isInvolved(header)) {
            new RestrictionCheckQueue(session).schedule(header.card(), now);
        }
        new PartyWorkScheduler(self, session, now).onCommit(header);
    }

    /**
     * A label can concern care that is already billed, and a claim that becomes confidential can have responses. The
     * check waits in the queue until the consortium has enabled confidential claims.
     */
    private void scheduleClaimChecks(Header header, Instant now) {
        if (!header.isPayerRestricted() && self.isAmong(header.parties())) {
            new ClaimCheckQueue(session).schedule(header.card(), now, header.section() == Section.MEDICAL);
        }
    }
}
