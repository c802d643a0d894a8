package health.countersign.member.submit;

import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.List;
import java.util.Optional;

/** Withdraws a proposal. A withdrawal is a refusal that is signed by the proposal's own author. */
public record ProposalWithdrawalSigner(LocalMember self, SqlSession session) {
    /** The reason code in the refusal with which an author withdraws its own proposal. */
    static final String CODE = "withdrawn";

    /** Returns the HTTP 409 error for a withdrawal that came after the proposal was approved. */
    public static ProblemException alreadyApproved() {
        return new ProblemException(
                409,
                "already-approved",
                "Proposal already approved",
                "The proposal is already approved and can no longer be withdrawn."
                        + " Submit another change to correct the entry.");
    }

    /** The withdrawn proposal, and the refusal to append to the event log. */
    record WithdrawalResult(StoredProposal proposal, ReviewResponse refusal) {}

    /**
     * Withdraws a proposal that this organization wrote, by signing a refusal of it. If the proposal has been
     * resubmitted, the latest resubmission is withdrawn. A repeated call returns the same refusal.
     */
    WithdrawalResult withdraw(ChangeId change) {
        StoredProposal last = latestReplacement(change);
        OrganizationId author = last.header().author();
        if (!author.equals(self.id())) {
            throw Problems.forbidden("Only " + author + ", the author of this proposal, can withdraw it.");
        }
        Optional<ReviewResponse> existing = new ReviewResponseTable(session).own(last.change());
        if (existing.isPresent()) {
            return new WithdrawalResult(last, existing.get());
        }
        if (last.state() == ProposalState.COMMITTED || last.state() == ProposalState.ENDORSED) {
            throw alreadyApproved();
        }
        ReviewResponse refusal = refusal(last, CODE);
        new ReviewResponseTable(session).addOwn(refusal);
        new AutoResubmissionTable(session).remove(last.change());
        return new WithdrawalResult(last, refusal);
    }

    /** Withdraws a pending change without ending its resubmission. A repeated call returns the same refusal. */
    Optional<ReviewResponse> withdrawForRescue(ChangeId change) {
        ReviewResponseTable responses = new ReviewResponseTable(session);
        return new ProposalTable(session)
                .find(change)
                .filter(stored -> stored.state() == ProposalState.PENDING
                        && stored.header().author().equals(self.id()))
                .map(stored -> responses.own(change).orElseGet(() -> {
                    ReviewResponse refusal = refusal(
                            stored,
                            MandatoryRefusalReason.APPROVERS_SILENT.finding().code());
                    responses.addOwn(refusal);
                    return refusal;
                }));
    }

    private StoredProposal latestReplacement(ChangeId change) {
        ProposalTable proposals = new ProposalTable(session);
        StoredProposal last = proposals
                .find(change)
                .filter(stored -> self.isAmong(stored.header().parties())
                        || stored.header().isInRelationship(self.id()))
                .orElseThrow(Problems::notFound);
        while (last.replacedBy().isPresent()) {
            last = proposals.find(last.replacedBy().get()).orElseThrow();
        }
        return last;
    }

    private ReviewResponse refusal(StoredProposal own, String code) {

        OnlinePrivateKeys keys = ProposalSigner.keys(
                self, self.epochContext(session, self.lane(own.header().card())).epoch());
        return self.refuse(keys, own.header().consortium(), own.change(), List.of(ReviewFinding.of(code)));
    }
}
