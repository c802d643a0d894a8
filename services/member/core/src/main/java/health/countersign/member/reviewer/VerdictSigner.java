package health.countersign.member.reviewer;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewScope;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.ReviewVerdict;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ReviewResponseTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Turns the result of a review into this organization's signed approval or refusal. While the key service is
 * unavailable, it remembers the results. A second review would also see later proposals, so an outage could otherwise
 * turn an approval into a refusal. Only the store's writer thread uses this class.
 */
final class VerdictSigner {
    private static final int MAX_UNSIGNED = 100_000;

    /** The result of a review that could not be signed yet. */
    record Unsigned(ReviewScope basis, ReviewVerdict verdict) {}

    private final LocalMember self;
    private final Map<ChangeId, Unsigned> unsigned = BoundedMap.lru(MAX_UNSIGNED);

    VerdictSigner(LocalMember self) {
        this.self = self;
    }

    Optional<Unsigned> findUnsigned(ChangeId change) {
        return Optional.ofNullable(unsigned.get(change));
    }

    /** Signs and stores the response. Returns empty if the organization lacks the epoch's keys. */
    Optional<ReviewResponse> sign(
            SqlSession session, Epoch epoch, Proposal proposal, ReviewScope basis, ReviewVerdict verdict) {
        unsigned.put(proposal.id(), new Unsigned(basis, verdict));
        ConsortiumVersion version = proposal.header().consortium();
        Optional<ReviewResponse> response = self.keys(epoch)
                .map(keys -> verdict.approves()
                        ? self.approve(keys, version, proposal.id(), basis, limited(verdict.remarks()))
                        : self.refuse(keys, version, proposal.id(), limited(verdict.refusals())));
        unsigned.remove(proposal.id());
        response.ifPresent(new ReviewResponseTable(session)::addOwn);
        return response;
    }

    /** Signs and stores an earlier response again, after a key rotation. */
    Optional<ReviewResponse> signAgain(SqlSession session, Epoch epoch, Header header, ReviewResponse previous) {
        Optional<ReviewResponse> renewed = self.keys(epoch)
                .map(keys -> self.sign(keys, previous.signedBytes(header.consortium())))
                .map(signature -> previous.fold(
                        old -> new ReviewResponse.Approval(
                                old.change(), self.id(), old.basis(), old.remarks(), signature),
                        old -> new ReviewResponse.Refusal(old.change(), self.id(), old.reasons(), signature)));
        renewed.ifPresent(new ReviewResponseTable(session)::replaceOwn);
        return renewed;
    }

    private static List<ReviewFinding> limited(List<ReviewFinding> findings) {
        return findings.stream().distinct().limit(ReviewResponse.MAX_FINDINGS).toList();
    }
}
