package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** One form of a requested item, with the decisions on it. An update that changes the item starts a new version. */
final class ItemVersion {
    private final JsonNode item;
    private final ServiceScope scope;
    private final AuthorizationEntry request;
    private final boolean canceled;
    private final List<ItemDecision> decisions = new ArrayList<>();
    private Instant due;
    private boolean extended;

    ItemVersion(JsonNode item, AuthorizationEntry request, boolean canceled, Instant due) {
        this.item = item;
        this.scope = ServiceScope.ofItem(item);
        this.request = request;
        this.canceled = canceled;
        this.due = due;
    }

    /** Returns whether an update's form of the item needs a new decision. */
    boolean isChangedBy(ItemVersion next) {
        return canceled != next.canceled
                || !scope.equals(next.scope)
                || !item.path("detail").equals(next.item.path("detail"))
                || PasExtension.INFO_CHANGED
                        .first(next.item)
                        .path("valueCode")
                        .asText()
                        .equals("changed");
    }

    /** Applies the deadline of an update, which is earlier if the update makes the request urgent. */
    void shortenTo(Instant other) {
        due = other.isBefore(due) ? other : due;
    }

    void extend(DeadlineExtension extension) {
        due = due.plus(Duration.ofDays(extension.days()));
        extended = true;
    }

    boolean isExtended() {
        return extended;
    }

    /** Takes an earlier version's deadline if that is later, unless this version has made the request urgent. */
    void keepDeadlineOf(ItemVersion earlier) {
        boolean isEscalated = AuthorizationResources.isUrgent(request.resource())
                && !AuthorizationResources.isUrgent(earlier.request.resource());
        if (!isEscalated && earlier.due.isAfter(due)) {
            due = earlier.due;
        }
    }

    /** Returns whether a decision applies. An error replaces no decision, and a mere answer no approval or denial. */
    boolean accepts(ItemDecision decision, String requestId) {
        boolean isDecided = state().isApproval() || state() == AuthorizationState.DENIED;
        return !canceled
                && switch (decision.state()) {
                    case REJECTED -> decisions.isEmpty() && requestId.equals(request.id());
                    case ANSWERED -> !isDecided;
                    default -> true;
                };
    }

    void add(ItemDecision decision) {
        decisions.add(decision);
    }

    AuthorizationState state() {
        return canceled
                ? AuthorizationState.CANCELED
                : latest().map(ItemDecision::state).orElse(AuthorizationState.REQUESTED);
    }

    Optional<ItemDecision> latest() {
        return decisions.isEmpty() ? Optional.empty() : Optional.of(decisions.get(decisions.size() - 1));
    }

    /** Returns the deadline. A decision that the payer has pended again no longer counts as meeting it. */
    Deadline deadline() {
        Optional<Instant> decided = Optional.empty();
        for (ItemDecision decision : decisions) {
            decided = decided.or(() -> Optional.of(decision.entry().time()))
                    .filter(time -> !decision.state().isOpen());
        }
        return new Deadline(request.time(), due, decided);
    }

    boolean isOverdueAt(Instant time) {
        return state().isOpen() && time.isAfter(due);
    }

    JsonNode item() {
        return item;
    }

    ServiceScope scope() {
        return scope;
    }

    AuthorizationEntry request() {
        return request;
    }

    boolean isCanceled() {
        return canceled;
    }

    List<ItemDecision> decisions() {
        return Collections.unmodifiableList(decisions);
    }
}
