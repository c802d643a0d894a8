package health.countersign.notification.stream;

import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.notification.event.ChangeRoutingAttributes;
import health.countersign.platform.http.Problems;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which organizations are notified of a change. Whatever a subscription's filter requests, only the following
 * organizations are notified:
 *
 * <ul>
 *   <li>The card's parties that are allowed to read the changed section, and the party that wrote the change.
 *   <li>The change's reviewers, including those that must approve a data erasure.
 *   <li>The organizations that the change lists as having the patient's consent to read the card, provided that they
 *       are also allowed to read the changed section.
 *   <li>All old and new parties, if the change replaces the card's parties.
 * </ul>
 *
 * <p>Confined to one Vert.x context.
 */
public final class NotificationAccessPolicy {
    private final Supplier<Epoch> inForce;
    private Epoch cachedEpoch;
    private Map<OrganizationId, Set<Section>> readableSections = Map.of();

    public NotificationAccessPolicy(Supplier<Epoch> inForce) {
        this.inForce = inForce;
    }

    /**
     * Returns the card sections that each organization is allowed to read. The map is needed for every notification and
     * subscriber, so it is cached until the consortium document changes.
     */
    private Map<OrganizationId, Set<Section>> reads() {
        Epoch epoch = inForce.get();
        if (!epoch.equals(cachedEpoch)) {
            cachedEpoch = epoch;
            readableSections =
                    epoch.members().stream().collect(Collectors.toMap(id -> id, id -> sections(epoch.document(), id)));
        }
        return readableSections;
    }

    private static Set<Section> sections(ConsortiumDocument document, OrganizationId organization) {
        return Arrays.stream(Section.values())
                .filter(section -> document.reads(organization, section))
                .collect(Collectors.toSet());
    }

    public boolean isMember(OrganizationId organization) {
        return reads().containsKey(organization);
    }

    /** Fails the request with 403 if the organization is not, or is no longer, a member. */
    public void requireMember(OrganizationId organization) {
        if (!isMember(organization)) {
            throw Problems.forbidden("The token's organization is not a member of the consortium.");
        }
    }

    public boolean reads(OrganizationId organization, Section section) {
        return reads().getOrDefault(organization, Set.of()).contains(section);
    }

    public boolean maySee(OrganizationId organization, ChangeRoutingAttributes change) {
        Set<Section> sections = reads().get(organization);
        // Subscribers read the card of each notification, and the card of a check has no such route.
        if (sections == null || change.subject().card().isCheck()) {
            return false;
        }
        boolean party = change.parties().isListedOrHasNoList(organization);
        if (change.named().contains(organization)
                || (change.readers().contains(organization)
                        && sections.contains(change.subject().section()))) {
            return true;
        }
        if (change.handover().isPresent()) {
            return party || change.handover().get().parties().contains(organization);
        }
        return party
                && (organization.equals(change.subject().author())
                        || sections.contains(change.subject().section()));
    }
}
