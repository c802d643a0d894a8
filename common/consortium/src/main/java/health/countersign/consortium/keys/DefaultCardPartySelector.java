package health.countersign.consortium.keys;

import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.EndorsementPolicy;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses and validates the partners of each member. When a member creates a card, the member's partners become parties
 * of that card.
 */
public final class DefaultCardPartySelector {
    private final ConsortiumDocument document;
    private final Epoch epoch;
    private final List<OrganizationId> openers;
    private final List<Section> writable;

    /**
     * Creates a selector that chooses partners for the members of the given consortium document, according to its
     * policies. A member's partners are the organizations with which it shares its new cards. Any partners that the
     * document already lists are ignored.
     */
    public DefaultCardPartySelector(ConsortiumDocument document) {
        this.document = document;
        this.epoch = Epoch.first(document);
        this.openers = epoch.members().stream()
                .filter(id -> document.writes(id, Section.IDENTITY))
                .toList();
        this.writable = Stream.of(Section.values())
                .filter(section -> epoch.canBeWritten(section, Parties.ALL))
                // Under a sharing term, plans join later, and claims follow their relationship.
                .filter(section -> document.sharing().isEmpty() || !section.holdsClaims())
                .toList();
    }

    /**
     * Chooses default partners for each member that is allowed to create cards. A member's partners are the
     * organizations with which it shares its new cards. The result maps each such member to its partners.
     *
     * <p>A member gets only a few partners, enough for every section to have a writer and sufficient approvers.
     * Under a sharing term, that is one medical organization by default.
     * Organizations with the same roles are chosen in rotation, so that each receives about the same number of cards.
     */
    public static Map<OrganizationId, List<OrganizationId>> defaults(ConsortiumDocument document) {
        DefaultCardPartySelector partners = new DefaultCardPartySelector(document);
        Map<Set<Role>, List<OrganizationId>> byRoles = new LinkedHashMap<>();
        for (Organization member : document.organizations()) {
            byRoles.computeIfAbsent(member.roles(), roles -> new ArrayList<>()).add(member.id());
        }
        Map<OrganizationId, List<OrganizationId>> defaults = new TreeMap<>();
        for (OrganizationId opener : partners.openers) {
            int offset = defaults.size();
            defaults.put(
                    opener,
                    partners.minimalPartners(
                            opener,
                            byRoles.values().stream()
                                    .map(kind -> candidateQueue(opener, offset, kind))
                                    .toList()));
        }
        return defaults;
    }

    private static List<OrganizationId> candidateQueue(OrganizationId opener, int offset, List<OrganizationId> kind) {
        List<OrganizationId> queue = new ArrayList<>(kind);
        Collections.rotate(queue, kind.contains(opener) ? -kind.indexOf(opener) : -offset);
        queue.remove(opener);
        return queue;
    }

    /**
     * Chooses a minimal set of organizations with which the member {@code opener} shares the cards that it creates.
     *
     * <p>The method takes candidates from the {@code queues} in round-robin order, until every section has a writer and
     * enough approvers. In the worst case, this adds all members. The method then removes each candidate that turns out
     * to be unnecessary.
     */
    private List<OrganizationId> minimalPartners(OrganizationId opener, List<List<OrganizationId>> queues) {
        Set<OrganizationId> chosen = document.sections().values().stream()
                .flatMap(terms -> namedMembers(terms.policy()))
                .filter(id -> !id.equals(opener))
                .collect(Collectors.toCollection(TreeSet::new));
        for (int round = 0; !blockedSections(opener, chosen).isEmpty(); round++) {
            int next = round;
            queues.stream().filter(queue -> next < queue.size()).forEach(queue -> chosen.add(queue.get(next)));
        }
        for (OrganizationId each : List.copyOf(chosen)) {
            chosen.remove(each);
            if (!blockedSections(opener, chosen).isEmpty()) {
                chosen.add(each);
            }
        }
        return List.copyOf(chosen);
    }

    private static Stream<OrganizationId> namedMembers(EndorsementPolicy policy) {
        if (policy instanceof EndorsementPolicy.QuorumOf list) {
            return list.of().stream().flatMap(DefaultCardPartySelector::namedMembers);
        }
        return policy instanceof EndorsementPolicy.Member one ? Stream.of(one.organization()) : Stream.empty();
    }

    /**
     * Returns the sections that would be unusable if {@code opener} shared a new card only with {@code partners}. A
     * section is unusable if these organizations include no writer for it, or too few approvers. Sections that would
     * stay unusable even with more partners are not reported.
     */
    public List<Section> blockedSections(OrganizationId opener, Collection<OrganizationId> partners) {
        Parties parties = parties(opener, partners);
        return writable.stream()
                .filter(section -> document.writes(opener, section)
                        ? !epoch.canApprove(section, parties, opener)
                        : !epoch.canBeWritten(section, parties))
                .toList();
    }

    /**
     * Returns the members that could not create a card, because it would never get enough approvals. The result is in
     * ascending order. Members whose roles do not allow them to create cards are ignored.
     *
     * @param lists for each member, the organizations with which it shares its new cards
     */
    public List<OrganizationId> blockedOpeners(Map<OrganizationId, List<OrganizationId>> lists) {
        return openers.stream()
                .filter(id -> !epoch.canApprove(Section.IDENTITY, parties(id, lists.getOrDefault(id, List.of())), id))
                .toList();
    }

    private static Parties parties(OrganizationId opener, Collection<OrganizationId> partners) {
        return Parties.of(
                Stream.concat(Stream.of(opener), partners.stream()).distinct().toList());
    }

    /**
     * Returns a copy of the consortium document with the given partner lists.
     *
     * @param lists for each member, the organizations with which it shares its new cards, in any order. An empty list
     *     has the same effect as omitting the member
     * @throws IllegalArgumentException if a member is listed as its own partner, a partner is not a member, or a member
     *     would be unable to create any card
     */
    public ConsortiumDocument withPartners(Map<OrganizationId, List<OrganizationId>> lists) {
        Map<OrganizationId, List<OrganizationId>> sorted = new TreeMap<>();
        lists.forEach((member, partners) -> sorted.put(member, List.copyOf(new TreeSet<>(partners))));
        sorted.forEach(this::validatePartners);
        sorted.values().removeIf(List::isEmpty);
        List<OrganizationId> blocked = blockedOpeners(sorted);
        if (!blocked.isEmpty()) {
            throw new IllegalArgumentException(
                    ("%s would be unable to create cards, because its partner organizations could not provide the"
                                    + " required approvals; add partners that satisfy the identity section's approval"
                                    + " policy (%s)")
                            .formatted(
                                    blocked.stream().map(OrganizationId::value).collect(Collectors.joining(", ")),
                                    document.terms(Section.IDENTITY)
                                            .orElseThrow()
                                            .policy()
                                            .text()));
        }
        return new ConsortiumDocument(
                document.version(),
                document.previous(),
                document.lanes(),
                document.organizations(),
                document.sections(),
                document.sealPolicy(),
                document.ledger(),
                sorted,
                document.features(),
                document.profiles(),
                document.sharing());
    }

    private void validatePartners(OrganizationId member, List<OrganizationId> partners) {
        Stream.concat(Stream.of(member), partners.stream())
                .filter(id -> document.organization(id).isEmpty())
                .findFirst()
                .ifPresent(nonMember -> {
                    throw new IllegalArgumentException(
                            "%s is not a consortium member; remove it from the lists of partner organizations"
                                    .formatted(nonMember));
                });
        if (partners.contains(member)) {
            throw new IllegalArgumentException(member + " must not be listed among its own partner organizations");
        }
        if (!partners.isEmpty() && !openers.contains(member)) {
            throw new IllegalArgumentException(member
                    + " must not have a partner list, because it cannot create cards. Creating a card"
                    + " requires write access to the identity section");
        }
    }
}
