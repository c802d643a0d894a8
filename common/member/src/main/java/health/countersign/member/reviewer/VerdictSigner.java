package health.countersign.member.reviewer;

import health.countersign.store.engine.SqlSession;
import health.countersign.domain.Proposal;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.domain.Epoch;
import health.countersign.domain.ReviewFinding;
import java.util.Optional;
import java.util.List;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.identity.LocalMember;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.rules.ReviewVerdict;

/** Turns the result of a review into this organization's approval or refusal, signed with its keys of one epoch. */
record VerdictSigner(LocalMember self, SqlSession session, Epoch epoch) {
    /** Signs and stores the response. Returns empty if the organization lacks the epoch's keys. */
    Optional<ReviewResponse> sign(Proposal proposal, ReviewScope basis, ReviewVerdict verdict) {
        ConsortiumVersion version = proposal.header().consortium();
        Optional<ReviewResponse> response = self.keys(epoch)
                .map(keys -> verdict.approves()
                        ? self.approve(keys, version, proposal.id(), basis, limited(verdict.remarks()))
                        : self.refuse(keys, version, proposal.id(), limited(verdict.refusals())));
        response.ifPresent(new ReviewResponseTable(session)::addOwn);
        return response;
    }

    private static List<ReviewFinding> limited(List<ReviewFinding> findings) {
        return findings.stream().distinct().limit(ReviewResponse.MAX_FINDINGS).toList();
    }
}
