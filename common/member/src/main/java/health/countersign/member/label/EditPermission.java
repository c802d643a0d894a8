package health.countersign.member.label;

import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.platform.auth.Caller;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which entries the service may update because of a label. A member of staff needs no scope for such an entry,
 * because a label that depended on the token's scopes would protect too little. A patient or a guardian does need one,
 * and so cannot hide a clinician's entries by referring to them.
 *
 * @param updates the caller's permission to update resources
 */
record EditPermission(OrganizationId self, ResourceAccessPolicy updates) {

    /** Returns whether an entry may be updated together with one of the written entries that cause the update. */
    boolean allows(EntryNode node, Set<EntryNode> causes) {
        return node.write.isPresent()
                || (causes.stream().anyMatch(cause -> cause.card.equals(node.card))
                        && author(node).equals(Optional.of(self))
                        && isInScope(node));
    }

    /** Returns the organization that wrote the latest version of an entry. */
    Optional<OrganizationId> author(EntryNode node) {
        return node.stored
                .flatMap(version -> RestrictedEntryAccess.findHeader(updates.session(), version.change()))
                .map(Header::author);
    }

    private boolean isInScope(EntryNode node) {
        Caller caller = updates.caller();
        return !(caller.isPatient() || caller.isGuardian()) || updates.allows(node.type, node.card);
    }
}
