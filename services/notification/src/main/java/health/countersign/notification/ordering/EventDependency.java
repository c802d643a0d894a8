package health.countersign.notification.ordering;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ApprovalRefused;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.Event.ChangeCommitted;
import health.countersign.domain.Event.ProposalEndorsed;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Rejection;
import health.countersign.notification.event.VerifiedEvent;
import health.countersign.platform.log.Topic;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An event that must be delivered before another, identified by topic and key. */
record EventDependency(Topic topic, Object key) {
    /**
     * Returns the dependency that the given event satisfies, so that events waiting for it can be found. Returns empty
     * if events never wait for an event of this type.
     */
    static Optional<EventDependency> satisfiedBy(VerifiedEvent verified) {
        Event event = verified.event();
        return switch (event) {
            case ProposalSubmitted submitted ->
                Optional.of(new EventDependency(
                        Topic.PROPOSALS, submitted.proposal().id()));
            case ApprovalGiven given ->
                Optional.of(response(given.approval().change(), given.approval().organization()));
            case ApprovalRefused refused ->
                Optional.of(
                        response(refused.refusal().change(), refused.refusal().organization()));
            case ProposalEndorsed endorsed ->
                Optional.of(
                        new EventDependency(Topic.OUTCOMES, endorsed.subject().change()));
            case BatchDrafted drafted ->
                Optional.of(new EventDependency(Topic.BATCHES, drafted.batch().message()));
            case BatchSealed sealed ->
                Optional.of(
                        new EventDependency(Topic.SEALS, sealed.seal().batch().seq()));
            default -> Optional.empty();
        };
    }

    /**
     * Returns the events that the given event is still waiting for. They must be emitted first:
     *
     * <ul>
     *   <li>A review response waits for the proposal.
     *   <li>The validator's decision on a change waits for the review responses that it lists.
     *   <li>A proposed batch waits for the proposals in it.
     *   <li>A seal waits for its batch, and for the decisions on the changes in that batch.
     *   <li>A commit waits for its seals.
     * </ul>
     */
    static List<EventDependency> of(VerifiedEvent verified, ChangeNotificationDeriver state) {
        Event event = verified.event();
        return switch (event) {
            case ApprovalGiven given -> proposals(List.of(given.approval().change()), state);
            case ApprovalRefused refused -> proposals(List.of(refused.refusal().change()), state);
            case BatchDrafted _ -> proposals(verified.batched(), state);
            case BatchSealed sealed -> ofSeal(sealed.seal().batch().message(), state);
            case ProposalEndorsed endorsed -> responses(endorsed.subject().change(), endorsed.approving(), state);
            case ProposalRejected rejected ->
                rejected.rejection() instanceof Rejection.Refused refused
                        ? responses(rejected.subject().change(), refused.refusing(), state)
                        : proposals(List.of(rejected.subject().change()), state);
            case ProposalExpired expired -> proposals(List.of(expired.subject().change()), state);
            case ChangeCommitted committed -> {
                ChangeId change = committed.subject().change();
                yield state.lifecycle(change).map(NotifiedStepTracker::isSealed).orElse(true)
                        ? proposals(List.of(change), state)
                        : List.of(new EventDependency(
                                Topic.SEALS, committed.position().seq()));
            }
            default -> List.of();
        };
    }

    private static List<EventDependency> proposals(List<ChangeId> changes, ChangeNotificationDeriver state) {
        return changes.stream()
                .filter(change -> state.lifecycle(change).isEmpty())
                .map(change -> new EventDependency(Topic.PROPOSALS, change))
                .toList();
    }

    private static List<EventDependency> responses(
            ChangeId change, Collection<OrganizationId> organizations, ChangeNotificationDeriver state) {
        return state.lifecycle(change)
                .map(lifecycle -> organizations.stream()
                        .filter(organization -> !lifecycle.isAnsweredBy(organization))
                        .map(organization -> response(change, organization))
                        .toList())
                .orElseGet(() -> proposals(List.of(change), state));
    }

    private static EventDependency response(ChangeId change, OrganizationId organization) {
        return new EventDependency(Topic.ANSWERS, List.of(change, organization));
    }

    /**
     * Returns the events that must be emitted before a seal: the batch, the proposals in the batch, and the validator's
     * decision on each proposal.
     *
     * <p>The batch itself normally waits for its proposals. However, a resumed subscription can reread an already
     * delivered batch before the proposals, so the proposals are listed here too.
     */
    private static List<EventDependency> ofSeal(Digest message, ChangeNotificationDeriver state) {
        Optional<BatchSealProgress> batch = state.batch(message);
        if (batch.isEmpty()) {
            return List.of(new EventDependency(Topic.BATCHES, message));
        }
        List<ChangeId> changes = batch.get().changes();
        Stream<EventDependency> decisions = changes.stream()
                .filter(change -> !state.lifecycle(change)
                        .map(NotifiedStepTracker::isDecided)
                        .orElse(true))
                .map(change -> new EventDependency(Topic.OUTCOMES, change));
        return Stream.concat(proposals(changes, state).stream(), decisions).toList();
    }
}
