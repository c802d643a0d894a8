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

/** Chooses and validates the partners with which the members of a consortium open their cards. */
public final class PartnerAssignment {
    private final ConsortiumDocument document;
    private final Epoch epoch;
    private final List<OrganizationId> openers;
    private final List<Section> writable;

    /** Creates an assignment from the document's members and terms, ignoring its current partners. */
    public PartnerAssignment(ConsortiumDocument document) {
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
     * Returns the default partners. Each writer of the identity section gets a few members with which every section can
     * be written and approved. Members with the same roles are assigned round-robin, so that each gets about the same
     * number of cards.
     */
    public static Map<OrganizationId, List<OrganizationId>> defaults(ConsortiumDocument document) {
        PartnerAssignment partners = new PartnerAssignment(document);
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
     * Chooses a minimal set of partners. Adds one member of each role set per round until the set is sufficient, which
     * it is at the latest with all members. Then removes every member that is not needed.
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
            return list.of().stream().flatMap(PartnerAssignment::namedMembers);
        }
        return policy instanceof EndorsementPolicy.Member one ? Stream.of(one.organization()) : Stream.empty();
    }

    /**
     * Returns the sections that all members together could write and approve, but a member with the given partners
     * cannot.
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
     * Returns the writers of the identity section that could not open any card with the given partner lists, in
     * ascending order.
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
     * Returns the document with the given partner lists, which may be in any order. An empty list is the same as no
     * list.
     *
     * @throws IllegalArgumentException if a list contains anything but other members, or a member could not open any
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
                    "%s could not open any card without partners that satisfy the identity section's policy (%s)"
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
                            "the partner lists include %s, which is not a consortium member".formatted(nonMember));
                });
        if (partners.contains(member)) {
            throw new IllegalArgumentException(member + " cannot be its own partner");
        }
        if (!partners.isEmpty() && !openers.contains(member)) {
            throw new IllegalArgumentException(
                    member + " cannot have partners: it may not write the identity section, so it cannot open cards");
        }
    }
}
