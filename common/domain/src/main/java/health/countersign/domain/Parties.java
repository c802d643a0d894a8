package health.countersign.domain;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The organizations that share a card. If no list is given, the parties are the consortium's founding members only, and
 * do not include members that joined later.
 */
public record Parties(Optional<List<OrganizationId>> listed) {
    /**
     * The value for a card without an explicit list of parties. Such a card is shared by all founding members of the
     * consortium.
     */
    public static final Parties ALL = new Parties(Optional.empty());

    public Parties {
        listed = listed.map(list -> JsonTrees.ascending(list, "parties"));
    }

    public static Parties of(List<OrganizationId> organizations) {
        return new Parties(Optional.of(organizations.stream().sorted().toList()));
    }

    /**
     * Returns whether the organization is in the list of parties, or the card has no such list.
     *
     * <p>For a founding member, the result is whether that member is a party of the card. For a member that may have
     * joined later, use {@link Epoch#isParty} instead, because only the founding members share a card without a list.
     */
    public boolean isListedOrHasNoList(OrganizationId organization) {
        return listed.map(list -> Collections.binarySearch(list, organization) >= 0)
                .orElse(true);
    }

    Object tree() {
        return listed.map(list -> JsonTrees.list(list, OrganizationId::value)).orElse(null);
    }
}
