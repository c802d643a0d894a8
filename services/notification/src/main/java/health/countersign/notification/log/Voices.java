package health.countersign.notification.log;

import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ApprovalRefused;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.notification.event.Fact;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** When each organization last submitted, answered or sealed something. Lives on one context. */
public final class Voices {
    private final Map<OrganizationId, Instant> last = new HashMap<>();
    private Optional<Instant> since = Optional.empty();

    void hear(List<Fact> facts) {
        for (Fact fact : facts) {
            since = Optional.of(since.filter(fact.time()::isAfter).orElse(fact.time()));
            speaker(fact)
                    .ifPresent(organization ->
                            last.merge(organization, fact.time(), (one, other) -> one.isAfter(other) ? one : other));
        }
    }

    private static Optional<OrganizationId> speaker(Fact fact) {
        if (fact.event() instanceof ProposalSubmitted submitted) {
            return Optional.of(submitted.proposal().header().author());
        } else if (fact.event() instanceof ApprovalGiven given) {
            return Optional.of(given.approval().organization());
        } else if (fact.event() instanceof ApprovalRefused refused) {
            return Optional.of(refused.refusal().organization());
        }
        return fact.event() instanceof BatchSealed sealed
                ? Optional.of(sealed.seal().organization())
                : Optional.empty();
    }

    /** Empty if it has said nothing {@link #since} then. */
    public Optional<Instant> last(OrganizationId organization) {
        return Optional.ofNullable(last.get(organization));
    }

    /** When the first record was written that this process has read. */
    public Optional<Instant> since() {
        return since;
    }
}
