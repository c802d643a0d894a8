package health.countersign.store.entry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.identity.IdentityDecision;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.store.entry.CardLink.State;
import health.countersign.store.entry.CardPatientReader.Statement;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.proposal.ContentState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of the links that are reachable from one card take effect. A link declares that two cards belong to the
 * same patient. Before a link is applied, the demographics of all cards that it would merge are compared, not just
 * those of its own two cards. Otherwise the cards of two different people could be merged by linking each of them to a
 * third card that has no demographics.
 *
 * <p>Links are applied in this order:
 *
 * <ol>
 *   <li>Links that a user has confirmed.
 *   <li>Links from earlier releases, which required no confirmation.
 *   <li>All other links, in ledger order, so that a new link never displaces an older one.
 * </ol>
 */
final class EffectiveLinkResolver {
    private static final String DECIDED =
            "A reviewer has decided that two of these records belong to different people.";

    /**
     * A link between two cards that has not been checked for conflicting demographics yet. Each of the two cards must
     * declare the link.
     *
     * @param height the ledger height of the later of the two declarations
     */
    private record Edge(
            CardId card, CardId other, Set<OrganizationId> authors, boolean confirmed, boolean exempt, long height) {}

    private final ResourceRepository resources;
    private final Map<CardId, CardPatientReader> identities = new HashMap<>();
    private final Map<CardId, List<JsonNode>> descriptions = new HashMap<>();
    private final Map<CardId, SortedSet<CardId>> people = new HashMap<>();
    private final List<CardLink> links = new ArrayList<>();

    EffectiveLinkResolver(ResourceRepository resources, CardId start) {
        this.resources = resources;
        edges(start).stream()
                .sorted(Comparator.comparing((Edge edge) -> !edge.confirmed())
                        .thenComparing(edge -> !edge.exempt())
                        .thenComparingLong(Edge::height)
                        .thenComparing(Edge::card)
                        .thenComparing(Edge::other))
                .forEach(this::apply);
    }

    /** Returns a card and the linked cards that are shown as one patient record with it. */
    SortedSet<CardId> person(CardId card) {
        return people.computeIfAbsent(card, alone -> new TreeSet<>(Set.of(alone)));
    }

    List<CardLink> links() {
        return links;
    }

    CardPatientReader identity(CardId card) {
        return identities.computeIfAbsent(card, id -> new CardPatientReader(resources, id));
    }

    /** Returns whether this organization may still be missing some committed Patient entries of a card. */
    boolean isIncomplete(CardId card) {
        return new MissingContentTable(resources.session())
                .of(card).stream()
                        .anyMatch(missing ->
                                missing.section() == Section.IDENTITY && missing.reason() != ContentState.DAMAGED);
    }

    /**
     * Returns whether the two sets of cards are known to belong to different people. This is true if a user has
     * declared any card of the first set different from any card of the second.
     */
    boolean areDifferent(Set<CardId> one, Set<CardId> other) {
        return excludes(one, other) || excludes(other, one);
    }

    private boolean excludes(Set<CardId> cards, Set<CardId> others) {
        return cards.stream()
                .anyMatch(card -> !Collections.disjoint(identity(card).differentPeople(), others));
    }

    /** Returns the reasons why two sets of cards cannot describe one person. */
    private List<String> conflicts(Set<CardId> one, Set<CardId> other) {
        List<JsonNode> others = describe(other).toList();
        return describe(one)
                .flatMap(patient -> others.stream().map(theirs -> PatientIdentityComparator.compare(patient, theirs)))
                .filter(IdentityDecision::contradicts)
                .map(IdentityDecision::describeDiscrepancies)
                .distinct()
                .toList();
    }

    private Stream<JsonNode> describe(Set<CardId> cards) {
        return cards.stream()
                .flatMap(card ->
                        descriptions.computeIfAbsent(card, id -> identity(id).descriptions()).stream());
    }

    private List<Edge> edges(CardId start) {
        List<Edge> edges = new ArrayList<>();
        Set<CardId> seen = new HashSet<>(Set.of(start));
        Deque<CardId> next = new ArrayDeque<>(seen);
        while (!next.isEmpty()) {
            CardId card = next.remove();
            List<CardId> mutual = identity(card).linked().stream()
                    .filter(other -> identity(other).linked().contains(card))
                    .filter(other -> !areDifferent(Set.of(card), Set.of(other)))
                    .toList();
            mutual.stream().filter(seen::add).forEach(next::add);
            mutual.stream().filter(other -> card.compareTo(other) < 0).forEach(other -> edges.add(edge(card, other)));
        }
        return edges;
    }

    private Edge edge(CardId card, CardId other) {
        List<Statement> forward = identity(card).links(other);
        List<Statement> backward = identity(other).links(card);
        Set<OrganizationId> authors = authors(forward);
        authors.addAll(authors(backward));
        Set<OrganizationId> confirming = authors(identity(card).confirmations(other));
        confirming.retainAll(authors(identity(other).confirmations(card)));
        boolean confirmed = confirming.stream().anyMatch(one -> !Set.of(one).containsAll(authors));
        boolean exempt = forward.stream().anyMatch(this::predatesReview)
                && backward.stream().anyMatch(this::predatesReview);
        return new Edge(card, other, authors, confirmed, exempt, Math.max(firstHeight(forward), firstHeight(backward)));
    }

    private static Set<OrganizationId> authors(List<Statement> statements) {
        return statements.stream().map(Statement::author).collect(Collectors.toCollection(HashSet::new));
    }

    private boolean predatesReview(Statement link) {
        return resources
                .session()
                .exists(
                        "SELECT 1 FROM changes c JOIN link_review_start s ON s.lane = c.lane"
                                + " WHERE c.change_id = ? AND c.seq <= s.seq",
                        link.change().hex());
    }

    private long firstHeight(List<Statement> statements) {
        return statements.stream()
                .flatMap(link -> resources
                        .session()
                        .one(
                                "SELECT height FROM changes WHERE change_id = ?",
                                row -> row.getLong(1),
                                link.change().hex())
                        .stream())
                .min(Comparator.naturalOrder())
                .orElse(Long.MAX_VALUE);
    }

    private void apply(Edge edge) {
        SortedSet<CardId> one = person(edge.card());
        SortedSet<CardId> other = person(edge.other());
        CardLink link = one.contains(edge.other()) ? reviewRedundant(edge) : review(edge, one, other);
        links.add(link);
        if (link.state() == State.EFFECTIVE || link.state() == State.CONTRADICTORY) {
            SortedSet<CardId> merged = new TreeSet<>(one);
            merged.addAll(other);
            merged.forEach(card -> people.put(card, merged));
        }
    }

    /**
     * Determines the state of a redundant link, that is, a link between two cards that other links already connect. The
     * redundant link is marked as conflicting if any link among the connected cards joins conflicting demographics. A
     * redundant link that a user has confirmed is never marked as conflicting.
     */
    private CardLink reviewRedundant(Edge edge) {
        Set<CardId> merged = person(edge.card());
        List<String> conflicts = links.stream()
                .filter(link -> link.state() == State.CONTRADICTORY && link.touches(merged) && !edge.confirmed())
                .flatMap(link -> link.conflicts().stream())
                .distinct()
                .toList();
        return link(edge, conflicts.isEmpty() ? State.EFFECTIVE : State.CONTRADICTORY, conflicts);
    }

    private CardLink review(Edge edge, Set<CardId> one, Set<CardId> other) {
        if (areDifferent(one, other)) {
            return link(edge, State.UNCONFIRMED, List.of(DECIDED));
        }
        List<String> conflicts = edge.confirmed() ? List.of() : conflicts(one, other);
        if (!conflicts.isEmpty()) {
            return link(edge, edge.exempt() ? State.CONTRADICTORY : State.UNCONFIRMED, conflicts);
        }
        boolean comparable = edge.confirmed()
                || edge.exempt()
                || Stream.concat(one.stream(), other.stream()).noneMatch(this::isIncomplete);
        return link(edge, comparable ? State.EFFECTIVE : State.INCOMPLETE, List.of());
    }

    private static CardLink link(Edge edge, State state, List<String> conflicts) {
        return new CardLink(edge.card(), edge.other(), state, edge.authors(), conflicts);
    }
}
