package health.countersign.domain;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The organizations that share a card. If the list is absent, the parties are the consortium's founding members,
 * excluding any that joined afterward.
 */
public record Parties(Optional<List<OrganizationId>> listed) {
    /** The parties of a card that lists none: all founding members of the consortium. */
    public static final Parties ALL = new Parties(Optional.empty());

    public Parties {
        listed = listed.map(list -> JsonTrees.ascending(list, "parties"));
    }

    public static Parties of(List<OrganizationId> organizations) {
        return new Parties(Optional.of(organizations.stream().sorted().toList()));
    }

    /**
     * Returns whether the organization is a party. If no parties are listed, this is true for any organization,
     * although only the founding members are parties. For other organizations, use {@link Epoch#isParty}.
     */
    public boolean include(OrganizationId organization) {
        return listed.map(list -> Collections.binarySearch(list, organization) >= 0)
                .orElse(true);
    }

    Object tree() {
        return listed.map(list -> JsonTrees.list(list, OrganizationId::value)).orElse(null);
    }
}
