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

/** Chooses and validates each member's partners: the other members that become parties of the cards that it creates. */
public final class DefaultCardPartiesAssigner {
    private final ConsortiumDocument document;
    private final Epoch epoch;
    private final List<OrganizationId> openers;
    private final List<Section> writable;

    /**
     * Creates an instance from the consortium document's members and policies. The partners (default card parties) that
     * the document already lists are ignored.
     */
    public DefaultCardPartiesAssigner(ConsortiumDocument document) {
        this.document = document;
        this.epoch = Epoch.first(document);
        this.openers = epoch.members().stream()
                .filter(id -> document.writes(id, Section.IDENTITY))
                .toList();
        this.writable = Stream.of(Section.values())
                .filter(section -> epoch.canBeWritten(section, Parties.ALL))
                .toList();
    }

    /**
     * Returns the default partners (the other parties of a new card) for each member that may create cards. Each gets a
     * few partners, enough to write and approve every section. Members with the same roles are assigned round-robin, so
     * that each gets about the same number of cards.
     */
    public static Map<OrganizationId, List<OrganizationId>> defaults(ConsortiumDocument document) {
        DefaultCardPartiesAssigner partners = new DefaultCardPartiesAssigner(document);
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
     * Chooses a minimal set of partners (the other parties of a member's new cards). Each round adds one candidate from
     * each queue, until no section lacks a writer or approvers. At worst, this adds all members. Unnecessary members
     * are then removed.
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
            return list.of().stream().flatMap(DefaultCardPartiesAssigner::namedMembers);
        }
        return policy instanceof EndorsementPolicy.Member one ? Stream.of(one.organization()) : Stream.empty();
    }

    /**
     * Returns the sections that could not be written and approved on a card whose only parties are {@code opener} and
     * {@code partners}. Sections that even all members together could not write are omitted.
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
     * Returns the members that may create cards but could not get one approved, in ascending order.
     *
     * @param lists each member's partners: the other parties of the cards that it creates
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
     * Returns a copy of the consortium document with the given partners (the other parties of each member's new cards).
     * The lists may be in any order. An empty list is the same as no list.
     *
     * @throws IllegalArgumentException if a list contains anything but other members, or a member could not create any
     *     card
     */
    public ConsortiumDocument withPartners(Map<OrganizationId, List<OrganizationId>> lists) {
        Map<OrganizationId, List<OrganizationId>> sorted = new TreeMap<>();
        lists.forEach((member, partners) -> sorted.put(member, List.copyOf(new TreeSet<>(partners))));
        sorted.forEach(this::validatePartners);
        sorted.values().removeIf(List::isEmpty);
        List<OrganizationId> blocked = blockedOpeners(sorted);
        if (!blocked.isEmpty()) {
            throw new IllegalArgumentException(
                    ("%s could not create any card; add partners (organizations that share its new cards)"
                                    + " that satisfy the identity section's approval policy (%s)")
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
                sorted);
    }

    private void validatePartners(OrganizationId member, List<OrganizationId> partners) {
        Stream.concat(Stream.of(member), partners.stream())
                .filter(id -> document.organization(id).isEmpty())
                .findFirst()
                .ifPresent(nonMember -> {
                    throw new IllegalArgumentException(
                            ("%s is not a consortium member; remove it from the lists of partners"
                                            + " (organizations that share a member's new cards)")
                                    .formatted(nonMember));
                });
        if (partners.contains(member)) {
            throw new IllegalArgumentException(
                    member + " must not be listed among its own partners (the other organizations that share the"
                            + " cards it creates)");
        }
        if (!partners.isEmpty() && !openers.contains(member)) {
            throw new IllegalArgumentException(
                    member + " cannot have partners (organizations that share the cards it creates), because"
                            + " creating a card requires write access to the identity section");
        }
    }
}
