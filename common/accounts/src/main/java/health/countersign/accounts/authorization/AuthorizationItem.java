package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One requested item of an authorization, which keeps its sequence number through all updates. */
public final class AuthorizationItem {
    private final int sequence;

    /** The versions, by the position of the request that introduced them. */
    private final NavigableMap<Integer, ItemVersion> versions = new TreeMap<>();

    /**
     * A decision that approves services.
     *
     * @param lastDay the last day of service that it covers after a later decision or a cancellation, or else empty
     */
    record Grant(ItemDecision decision, ServiceScope requested, String lastDay) {
        /** Returns whether the payer has approved a part of the request without stating which part. */
        boolean isUnspecific() {
            return decision.state() == AuthorizationState.MODIFIED
                    && decision.approved().equals(List.of(requested));
        }
    }

    AuthorizationItem(int sequence) {
        this.sequence = sequence;
    }

    public int sequence() {
        return sequence;
    }

    /** Returns the element of {@code Claim.item} from the request that last changed it. */
    public JsonNode requested() {
        return current().item();
    }

    public AuthorizationState state() {
        return current().state();
    }

    /** Returns the latest decision on the item's current form. Returns empty if the requester has canceled it. */
    public Optional<ItemDecision> decision() {
        return current().latest();
    }

    /** Returns the approval of an earlier form of the item that is still valid, because the change is not approved. */
    public Optional<ItemDecision> earlierApproval() {
        return grants().stream()
                .filter(grant ->
                        grant.lastDay().isEmpty() && !current().decisions().contains(grant.decision()))
                .map(Grant::decision)
                .findFirst();
    }

    /** Returns the deadline of the item's latest form before any cancellation. */
    public Deadline deadline() {
        return versions.descendingMap().values().stream()
                .filter(version -> !version.isCanceled())
                .findFirst()
                .orElse(current())
                .deadline();
    }

    void add(int position, ItemVersion version) {
        versions.put(position, version);
    }

    /** Keeps an extension when an update changes the item, because the payer cannot extend the deadline again. */
    void carryExtensionForward() {
        versions()
                .filter(ItemVersion::isExtended)
                .forEach(extended -> versions()
                        .dropWhile(version -> !version.isExtended())
                        .forEach(later -> later.keepDeadlineOf(extended)));
    }

    ItemVersion current() {
        return versions.lastEntry().getValue();
    }

    Optional<ItemVersion> versionAt(int position) {
        return Optional.ofNullable(versions.floorEntry(position)).map(Map.Entry::getValue);
    }

    Stream<ItemVersion> versions() {
        return versions.values().stream();
    }

    /**
     * Returns all approvals, newest first. The denial of an update does not end the approval of an earlier form, so a
     * provider that asks for more visits keeps those that it has.
     */
    List<Grant> grants() {
        List<Grant> grants = new ArrayList<>();
        String supersededOn = "";
        for (ItemVersion version : versions.descendingMap().values()) {
            if (version.isCanceled()) {
                supersededOn = ServiceDays.dayOf(version.request().time().minus(Duration.ofDays(1)));
            }
            String lastDay = supersededOn;
            for (int index = version.decisions().size() - 1; index >= 0; index--) {
                ItemDecision decision = version.decisions().get(index);
                String day = ServiceDays.dayOf(decision.entry().time());
                String earlier = ServiceDays.isBefore(lastDay, day) ? lastDay : day;
                if (!decision.approved().isEmpty()) {
                    grants.add(new Grant(decision, version.scope(), lastDay));
                    supersededOn = earlier;
                }
                lastDay = earlier;
            }
        }
        return grants;
    }
}
