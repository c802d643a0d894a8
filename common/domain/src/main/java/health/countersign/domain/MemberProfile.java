package health.countersign.domain;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The identifiers by which claims name a member, and the billing offices that work for it. Each list is ascending.
 *
 * @param npis the member's National Provider Identifiers
 * @param payerIds the payer ids of an insurer, as in NM109 of an X12 claim
 * @param aliases names other than the one in the consortium document. They are compared without regard to case.
 */
public record MemberProfile(
        List<String> npis, List<String> payerIds, List<String> aliases, List<OrganizationId> offices) {
    public static final MemberProfile EMPTY = new MemberProfile(List.of(), List.of(), List.of(), List.of());

    public MemberProfile {
        npis = sorted(npis);
        payerIds = sorted(payerIds);
        aliases = sorted(aliases);
        offices = sorted(offices);
        if (Stream.of(npis, payerIds, aliases).flatMap(List::stream).anyMatch(String::isBlank)) {
            throw new IllegalArgumentException("the NPIs, payer ids and aliases of a profile must not be blank");
        }
    }

    private static <T extends Comparable<T>> List<T> sorted(List<T> values) {
        return values.stream().distinct().sorted().toList();
    }

    /** Returns whether a name is one of the aliases. */
    public boolean hasAlias(String name) {
        return aliases.stream().anyMatch(name::equalsIgnoreCase);
    }

    /** Returns a message that names an identifier shared by two members or sites, or empty if all are unique. */
    public static Optional<String> findConflict(Map<?, MemberProfile> profiles) {
        Map<String, String> owners = new HashMap<>();
        Map<String, MemberProfile> byId = new TreeMap<>();
        profiles.forEach((owner, profile) -> byId.put(owner.toString(), profile));
        for (Map.Entry<String, MemberProfile> profile : byId.entrySet()) {
            for (String identifier : profile.getValue().identifiers()) {
                String other = owners.putIfAbsent(identifier.toLowerCase(Locale.ROOT), profile.getKey());
                if (other != null && !other.equals(profile.getKey())) {
                    return Optional.of("both %s and %s have the %s".formatted(other, profile.getKey(), identifier));
                }
            }
        }
        return Optional.empty();
    }

    private List<String> identifiers() {
        return Stream.of(
                        npis.stream().map("NPI %s"::formatted),
                        payerIds.stream().map("payer id %s"::formatted),
                        aliases.stream().map("alias '%s'"::formatted))
                .flatMap(each -> each)
                .toList();
    }

    /** Returns the field {@code profiles} of the consortium document. */
    static Map<String, Object> tree(Map<OrganizationId, MemberProfile> profiles) {
        Map<String, Object> tree = new LinkedHashMap<>();
        new TreeMap<>(profiles).forEach((member, profile) -> tree.put(member.value(), profile.tree()));
        return tree;
    }

    private Map<String, Object> tree() {
        return JsonTrees.object(
                "npis", List.<Object>copyOf(npis),
                "payerIds", List.<Object>copyOf(payerIds),
                "aliases", List.<Object>copyOf(aliases),
                "offices", JsonTrees.list(offices, OrganizationId::value));
    }

    /** Parses the field {@code profiles} of founding terms, whose lists are optional and may be in any order. */
    public static Map<OrganizationId, MemberProfile> byMember(Object tree) {
        StrictObjectReader fields = StrictObjectReader.of(tree);
        Map<OrganizationId, MemberProfile> profiles = new HashMap<>();
        for (Object name : ((Map<?, ?>) tree).keySet()) {
            profiles.put(new OrganizationId((String) name), fields.object((String) name, MemberProfile::of));
        }
        return Map.copyOf(profiles);
    }

    private static MemberProfile of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new MemberProfile(
                        strings(fields, "npis"),
                        strings(fields, "payerIds"),
                        strings(fields, "aliases"),
                        strings(fields, "offices").stream()
                                .map(OrganizationId::new)
                                .toList()));
    }

    private static List<String> strings(StrictObjectReader fields, String name) {
        return fields.has(name) ? fields.values(name, value -> value) : List.of();
    }
}
