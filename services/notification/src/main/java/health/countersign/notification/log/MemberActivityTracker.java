package health.countersign.notification.log;

import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ApprovalRefused;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.notification.event.VerifiedEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks when each organization last submitted a proposal, responded to one or sealed a batch. Confined to one Vert.x
 * context.
 */
public final class MemberActivityTracker {
    private final Map<OrganizationId, Instant> last = new HashMap<>();
    private Optional<Instant> since = Optional.empty();

    void recordActivity(List<VerifiedEvent> events) {
        for (VerifiedEvent verified : events) {
            since = Optional.of(since.filter(verified.time()::isAfter).orElse(verified.time()));
            actor(verified)
                    .ifPresent(organization -> last.merge(
                            organization, verified.time(), (one, other) -> one.isAfter(other) ? one : other));
        }
    }

    private static Optional<OrganizationId> actor(VerifiedEvent verified) {
        return switch (verified.event()) {
            case ProposalSubmitted submitted ->
                Optional.of(submitted.proposal().header().author());
            case ApprovalGiven given -> Optional.of(given.approval().organization());
            case ApprovalRefused refused -> Optional.of(refused.refusal().organization());
            case BatchSealed sealed -> Optional.of(sealed.seal().organization());
            default -> Optional.empty();
        };
    }

    /** Returns the time of the organization's last activity. Empty if it has had none since {@link #since}. */
    public Optional<Instant> last(OrganizationId organization) {
        return Optional.ofNullable(last.get(organization));
    }

    /** Returns the append time of the earliest event that this process has read. */
    public Optional<Instant> since() {
        return since;
    }
}
