package health.countersign.member.reviewer;

import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ReviewResponse;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Delivers a proposal to a reviewer without unwrapping its keys or decrypting its content in advance. */
public final class ProposalDelivery {
    private ProposalDelivery() {}

    public static Optional<ReviewResponse> deliver(
            Reviewer reviewer, SqlSession session, ProposalSubmitted submitted, Instant appended) {
        return reviewer.onProposal(session, new PreparedProposal(submitted, appended, Map.of(), Optional.empty()));
    }
}
