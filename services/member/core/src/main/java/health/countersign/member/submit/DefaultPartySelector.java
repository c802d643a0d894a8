package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.rules.resource.MemberReferenceResolver;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the parties of a new card (the organizations that share it) when the card's author specifies none. The
 * default parties are the author, the author's configured partners, and any members that the Patient resource
 * references. If the consortium configures no partners at all, every member is a party.
 */
final class DefaultPartySelector {

    private DefaultPartySelector() {}

    /**
     * Returns the organizations that share a new card by default (its parties). They are:
     *
     * <ul>
     *   <li>the author
     *   <li>the members that the Patient resource references
     *   <li>the author's partners, which are the members configured to share the author's cards
     * </ul>
     *
     * <p>A referenced member replaces a partner that has the same roles. For example, a laboratory that the Patient
     * references replaces the author's partner laboratory. However, a partner with write access to the identity section
     * is never replaced.
     *
     * <p>If the consortium configures no partners at all, every member is a party.
     */
    static Parties of(Epoch epoch, OrganizationId author, List<JsonNode> resources) {
        ConsortiumDocument document = epoch.document();
        if (document.partners().isEmpty()) {
            return epoch.allMemberParties();
        }
        List<Organization> named = resources.stream()
                .filter(resource -> resource.path("resourceType").asText().equals("Patient"))
                .flatMap(patient -> Stream.concat(
                        Stream.of(patient.path("managingOrganization")),
                        patient.path("generalPractitioner").valueStream()))
                .flatMap(reference -> MemberReferenceResolver.of(reference, document, epoch.features()).stream())
                .toList();
        Set<Set<Role>> coveredRoles = named.stream().map(Organization::roles).collect(Collectors.toSet());
        Set<OrganizationId> parties = new HashSet<>(Set.of(author));
        named.forEach(member -> parties.add(member.id()));
        document.partners().getOrDefault(author, List.of()).stream()
                .filter(partner -> document.writes(partner, Section.IDENTITY)
                        || !coveredRoles.contains(
                                document.organization(partner).orElseThrow().roles()))
                .forEach(parties::add);
        return Parties.of(List.copyOf(parties));
    }
}
