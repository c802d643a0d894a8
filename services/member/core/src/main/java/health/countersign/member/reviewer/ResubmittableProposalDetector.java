package health.countersign.member.reviewer;

import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Rejection;
import health.countersign.domain.Rejection.RequirementRejected;
import health.countersign.member.card.CardHandoverApplier;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.store.ProposalGroupFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.Optional;

/**
 * Detects failed proposals that can be submitted again, such as expired ones. A proposal that a reviewer refused does
 * not qualify.
 */
public final class ResubmittableProposalDetector {
    private ResubmittableProposalDetector() {}

    /**
     * Returns whether a proposal of this organization failed without being refused, for example by expiring, and is
     * still waiting to be resubmitted.
     */
    public static boolean awaitsResubmission(SqlSession session, StoredProposal proposal) {
        return proposal.replacedBy().isEmpty()
                && new AutoResubmissionTable(session)
                        .find(new ProposalGroupFinder(session).last(proposal).change())
                        .isPresent()
                && endedUndecided(session, proposal);
    }

    /**
     * Returns whether a proposal failed although no reviewer refused it. This is true if:
     *
     * <ul>
     *   <li>the proposal expired,
     *   <li>a new epoch started or the card's parties changed before the proposal could be committed,
     *   <li>its author withdrew it in order to add a substitute, or
     *   <li>it depends on another proposal that failed in one of these ways.
     * </ul>
     */
    public static boolean endedUndecided(SqlSession session, StoredProposal proposal) {
        Optional<StoredProposal> cause = Optional.of(proposal);
        while (cause.isPresent() && cause.get().state() == ProposalState.REJECTED) {
            Optional<Rejection> rejection = cause.get().outcome().map(event -> ((ProposalRejected) event).rejection());
            boolean ledgerChanged = rejection
                    .filter(ResubmittableProposalDetector::reportsLedgerChange)
                    .isPresent();
            if ((ledgerChanged && isOvertaken(session, cause.get())) || isWithdrawnForRescue(session, cause.get())) {
                return true;
            }
            cause = rejection
                    .filter(RequirementRejected.class::isInstance)
                    .flatMap(required ->
                            new ProposalTable(session).find(((RequirementRejected) required).requirement()));
        }
        return cause.filter(last -> last.state() == ProposalState.EXPIRED).isPresent();
    }

    /**
     * Returns whether a proposal was rejected because the consortium document or the card's parties changed while it
     * was pending.
     */
    public static boolean reportsLedgerChange(Rejection rejection) {
        return rejection instanceof Rejection.ConsortiumChanged
                || (rejection instanceof Rejection.Unsealable unsealable
                        && unsealable.condition() == BatchValidityCondition.PARTIES);
    }

    /** Returns whether this organization withdrew its opening of a card because the approvers were silent. */
    public static boolean isWithdrawnForRescue(SqlSession session, StoredProposal proposal) {
        return proposal.isWithdrawn()
                && new ReviewResponseTable(session)
                        .own(proposal.change())
                        .filter(own -> own.fold(
                                _ -> false,
                                refusal ->
                                        refusal.reasons().contains(MandatoryRefusalReason.APPROVERS_SILENT.finding())))
                        .isPresent();
    }

    private static boolean isOvertaken(SqlSession session, StoredProposal rejected) {
        return CardHandoverApplier.hasOutdatedParties(session, rejected.header())
                || rejected.outcome()
                        .filter(event -> ((ProposalRejected) event).rejection() instanceof Rejection.ConsortiumChanged)
                        .isPresent();
    }
}
