package health.countersign.notification.event;

import health.countersign.domain.ChangeRef;
import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.UnsatisfiablePolicyException;
import java.util.List;
import java.util.Optional;

/**
 * The attributes of a change that determine who is notified about it. They stay the same throughout the change's
 * lifecycle.
 *
 * @param parties the card's parties before the change, or the members of its relationship, as an explicit list
 * @param named the organizations that review the change according to the section's endorsement policy, in ascending
 *     order
 * @param handover the card's new parties, if the change replaces the parties
 * @param readers the organizations that may read the card because of the patient's consent; they are notified although
 *     they are not parties
 */
public record ChangeRoutingAttributes(
        ChangeRef subject,
        Parties parties,
        List<OrganizationId> named,
        Optional<Handover> handover,
        List<OrganizationId> readers) {
    /**
     * Returns the attributes of a proposed change that determine who is notified. The given epoch must match the
     * consortium version that the proposal states.
     */
    public static ChangeRoutingAttributes of(Proposal proposal, Epoch epoch) {
        Header header = proposal.header();
        return new ChangeRoutingAttributes(
                ChangeRef.of(proposal),
                header.relationship().isPresent()
                        ? Parties.of(epoch.members().stream()
                                .filter(header::isInRelationship)
                                .toList())
                        : epoch.explicitParties(header.parties()),
                named(header, epoch),
                header.handover(),
                header.readers());
    }

    private static List<OrganizationId> named(Header header, Epoch epoch) {
        try {
            return epoch.resolve(header).organizations().stream().sorted().toList();
        } catch (UnsatisfiablePolicyException unsatisfiable) {
            // No set of reviewers can satisfy the endorsement policy, so the change will be rejected. Return no
            // reviewers, which does not keep the change's author from being notified.
            return List.of();
        }
    }
}
