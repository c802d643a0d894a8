package health.countersign.member.reviewer;

import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.member.identity.LocalMember;
import java.util.Optional;

/** Lets tests in other packages run the {@link ProposalAuthenticityCheck}, which precedes every review in a service. */
public final class ProposalIntegrityProbe {

    private ProposalIntegrityProbe() {}

    public static Optional<String> violation(LocalMember member, ProposalSubmitted submitted) {
        return new ProposalAuthenticityCheck(member)
                .violation(submitted, member.lane(submitted.proposal().header().card()));
    }
}
