package health.countersign.member.party;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Parties;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.rules.resource.SiteTag;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the parties of a new card whose author names none. */
public final class DefaultPartySelector {
    private DefaultPartySelector() {}

    /**
     * Returns the author, the members that the Patient references, and the author's partners. Without any partner
     * lists, all members are partners.
     *
     * <p>Under a sharing term, the author's offices are parties too, and only the partners that write the identity
     * section or that a policy needs. Without one, a referenced member replaces a partner that has the same roles,
     * unless that partner writes the identity section.
     *
     * @param offices returns the billing offices of the author, or of the site for which it writes
     */
    public static Parties of(
            Epoch epoch,
            Function<Participant, List<OrganizationId>> offices,
            OrganizationId author,
            List<JsonNode> resources) {
        ConsortiumDocument document = epoch.document();
        if (document.partners().isEmpty() && epoch.sharing().isEmpty()) {
            return epoch.allMemberParties();
        }
        List<Organization> named = resources.stream()
                .filter(resource -> resource.path("resourceType").asText().equals("Patient"))
                .flatMap(patient -> Stream.concat(
                        Stream.of(patient.path("managingOrganization")),
                        patient.path("generalPractitioner").valueStream()))
                .flatMap(reference -> MemberReferenceResolver.of(reference, document, epoch.features()).stream())
                .toList();
        Set<OrganizationId> parties = new HashSet<>(Set.of(author));
        named.forEach(member -> parties.add(member.id()));
        List<OrganizationId> partners = document.partners().isEmpty()
                ? epoch.members()
                : document.partners().getOrDefault(author, List.of());
        partners.stream()
                .filter(partner -> document.writes(partner, Section.IDENTITY))
                .forEach(parties::add);
        if (epoch.sharing().isPresent()) {
            parties.addAll(offices.apply(
                    SiteTag.authorOf(author, resources.isEmpty() ? MissingNode.getInstance() : resources.getFirst())));
            // A host's offices do not work for its sites, so they are parties only if a policy needs them.
            addNeeded(
                    epoch,
                    author,
                    Stream.concat(partners.stream(), offices.apply(Participant.of(author)).stream())
                            .toList(),
                    parties);
        } else {
            Set<Set<Role>> coveredRoles =
                    named.stream().map(Organization::roles).collect(Collectors.toSet());
            partners.stream()
                    .filter(partner -> !coveredRoles.contains(
                            document.organization(partner).orElseThrow().roles()))
                    .forEach(parties::add);
        }
        return Parties.of(List.copyOf(parties));
    }

    /** Adds all partners, and then removes each one that no policy needs. */
    private static void addNeeded(
            Epoch epoch, OrganizationId author, List<OrganizationId> partners, Set<OrganizationId> parties) {
        Set<Section> without = approvable(epoch, Parties.of(List.copyOf(parties)), author);
        List<OrganizationId> others = partners.stream().filter(parties::add).toList();
        Set<Section> needed = approvable(epoch, Parties.of(List.copyOf(parties)), author);
        for (OrganizationId other : others.reversed()) {
            parties.remove(other);
            if (!without.containsAll(needed)
                    && !approvable(epoch, Parties.of(List.copyOf(parties)), author)
                            .containsAll(needed)) {
                parties.add(other);
            }
        }
    }

    /** Returns the sections whose policy some parties can satisfy. Claims follow their relationship instead. */
    static Set<Section> approvable(Epoch epoch, Parties parties, OrganizationId author) {
        return Stream.of(Section.values())
                .filter(section -> section != Section.BILLING && epoch.canApprove(section, parties, author))
                .collect(Collectors.toSet());
    }
}
