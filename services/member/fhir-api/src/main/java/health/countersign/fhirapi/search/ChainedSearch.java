package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.fhir.search.ChainedParameter;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.GlobalIndexKeyBuilder;
import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.search.SearchParameterFilter;
import health.countersign.fhirapi.response.ReferencedResourceLookup;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evaluates the chained parameters of one search. If the caller is not allowed to search a resource, that resource is
 * treated as nonexistent. The search result therefore reveals nothing about it.
 */
final class ChainedSearch {
    /**
     * The maximum number of examined cards that the access audit log lists individually for one chained search. If a
     * search examines more cards, the log lists none of them individually.
     */
    private static final int MAX_TRACKED_CARDS = 100;

    private static final int MAX_LISTED = 1_000;
    private static final int MAX_EXAMINED = 200_000;
    private static final String PATIENT = "Patient";

    private final ResourceRepository resources;
    private final ResourceAccessPolicy access;
    private final OrganizationDataVisibility visibility;
    private final SearchPredicateFactory conditions;
    private final Map<CardId, ReferencedResourceLookup> links = new HashMap<>();
    private final Map<CardId, Set<CardId>> joined = new HashMap<>();
    private final Set<CardId> evaluated = new HashSet<>();
    private final Set<CardId> referencedCards = new HashSet<>();
    private final List<Step> steps = new ArrayList<>();
    private int examined;

    ChainedSearch(
            ResourceRepository resources,
            ResourceAccessPolicy access,
            OrganizationDataVisibility visibility,
            SearchPredicateFactory conditions) {
        this.resources = resources;
        this.access = access;
        this.visibility = visibility;
        this.conditions = conditions;
    }

    /**
     * One step of a chained search parameter: a resource type in the chain, and the condition that its resources must
     * meet.
     *
     * @param allowedCards the cards on which the caller is allowed to read the type; empty if all cards are allowed
     */
    record Step(String type, Optional<Set<CardId>> allowedCards, Predicate<CurrentResourceVersion> wanted) {}

    /**
     * The resource types and cards that were examined to evaluate a search's chained parameters.
     *
     * @param evaluatedCards the cards on which the parameters were evaluated; an empty set if there were more than 100
     * @param referencedCards other cards that were reached through references
     */
    record ChainResult(List<Step> steps, Set<CardId> evaluatedCards, Set<CardId> referencedCards) {
        static final ChainResult NONE = new ChainResult(List.of(), Set.of(), Set.of());
    }

    /**
     * A chained search parameter, compiled to a predicate.
     *
     * @param cards supplies the only cards that can contain a match. It supplies an empty Optional if no index can
     *     narrow the search to a few cards.
     */
    record ChainPredicate(Predicate<CurrentResourceVersion> holds, Supplier<Optional<Set<CardId>>> cards) {}

    /**
     * The conditions that a chained parameter places on related resources of one type, such as the Patient in {@code
     * patient.name}.
     */
    private final class TargetCriteria {
        private final String type;
        private final List<Criterion> criteria;
        private final ChainPredicate chainPredicate;
        private final Map<CardId, Optional<CurrentResourceVersion>> firstMatches = new HashMap<>();
        private final Map<CurrentResourceVersion.Version, Boolean> matchCache = new HashMap<>();

        TargetCriteria(String type, SearchParameterFilter filter) {
            this.type = type;
            this.criteria = filter instanceof Criterion criterion ? List.of(criterion) : List.of();
            this.chainPredicate =
                    filter instanceof ChainedParameter chain ? chain(type, chain) : criterion(type, criteria.get(0));
        }

        boolean matches(CurrentResourceVersion resource) {
            if (!resource.type().equals(type) || !access.allows(resource)) {
                return false;
            }
            countExamined();
            return matchCache.computeIfAbsent(
                    resource.version(), version -> chainPredicate.holds().test(resource));
        }

        /** Streams the matches on a card. Each resource counts against the limit only once. */
        Stream<CurrentResourceVersion> matchesOn(CardId card) {
            if (!access.allows(type, card) || !access.lists(card)) {
                return Stream.empty();
            }
            return new SingleCardCandidateSearch(resources, type)
                    .candidates(card, criteria)
                    .filter(resource -> Optional.ofNullable(matchCache.get(resource.version()))
                            .orElseGet(() -> matches(resource)));
        }

        Optional<CurrentResourceVersion> firstMatchOn(CardId card) {
            return firstMatches.computeIfAbsent(card, each -> matchesOn(card).findFirst());
        }
    }

    /**
     * Compiles a chained parameter to a predicate on resources of the given type.
     *
     * @throws health.countersign.platform.http.ProblemException if the caller is not allowed to read any of the
     *     resource types that the chain can refer to
     */
    ChainPredicate of(String type, ChainedParameter chain) {
        ChainPredicate chainPredicate = chain(type, chain);
        return new ChainPredicate(
                resource -> {
                    evaluated.add(resource.card());
                    return chainPredicate.holds().test(resource);
                },
                () -> {
                    Optional<Set<CardId>> cards = chainPredicate.cards().get();
                    cards.ifPresent(evaluated::addAll);
                    return cards;
                });
    }

    ChainResult result() {
        return new ChainResult(
                List.copyOf(steps),
                evaluated.size() > MAX_TRACKED_CARDS ? Set.of() : Set.copyOf(evaluated),
                Set.copyOf(referencedCards));
    }

    private ChainPredicate chain(String type, ChainedParameter chain) {
        List<TargetCriteria> targets = targetCriteria(chain);
        SearchParameter reference = chain.reference();
        return new ChainPredicate(
                chain.reverse()
                        ? reversePredicate(type, reference, targets.get(0))
                        : resource -> targets.stream()
                                .anyMatch(targetCriteria -> refers(resource, reference, targetCriteria)),
                () -> cards(type, chain, targets));
    }

    private List<TargetCriteria> targetCriteria(ChainedParameter chain) {
        List<TargetCriteria> targets = new ArrayList<>();
        SortedSet<String> types = new TreeSet<>(chain.others().keySet());
        for (String type : types) {
            if (access.allows(type) && visibility.reads(type)) {
                TargetCriteria targetCriteria =
                        new TargetCriteria(type, chain.others().get(type));
                targets.add(targetCriteria);
                steps.add(new Step(type, access.allowedCards(type), targetCriteria::matches));
            } else if (access.allows(type)) {
                steps.add(new Step(type, access.allowedCards(type), resource -> false));
            }
        }
        if (targets.isEmpty()) {
            types.forEach(type -> {
                access.require(type);
                visibility.require(type);
            });
        }
        return targets;
    }

    private ChainPredicate criterion(String type, Criterion criterion) {
        SearchPredicate condition = conditions.of(type, criterion);
        return new ChainPredicate(
                condition.predicate(),
                () -> condition
                        .cards()
                        .or(() -> GlobalIndexKeyBuilder.of(type, criterion)
                                .map(ranges -> resources.findInRanges(ranges, MAX_LISTED))
                                .filter(listed -> listed.size() < MAX_LISTED)
                                .map(listed -> listed.stream()
                                        .filter(access::allows)
                                        .filter(condition.predicate())
                                        .map(CurrentResourceVersion::card)
                                        .collect(Collectors.toSet())))
                        .filter(cards -> cards.size() <= MAX_TRACKED_CARDS));
    }

    private boolean refers(CurrentResourceVersion source, SearchParameter reference, TargetCriteria targetCriteria) {
        Stream<CurrentResourceVersion> person = isAbout(reference, targetCriteria.type)
                ? linkedCards(source.card()).stream().flatMap(card -> targetCriteria.firstMatchOn(card).stream())
                : Stream.empty();
        return hasLinkedMatch(
                Stream.concat(person, targets(source, reference).filter(targetCriteria::matches)), source);
    }

    private Predicate<CurrentResourceVersion> reversePredicate(
            String type, SearchParameter reference, TargetCriteria targetCriteria) {
        if (isAbout(reference, type)) {
            return patient -> hasLinkedMatch(
                    linkedCards(patient.card()).stream().flatMap(card -> targetCriteria.firstMatchOn(card).stream()),
                    patient);
        }
        Map<CardId, Set<CurrentResourceVersion.Version>> named = new HashMap<>();
        return target -> named.computeIfAbsent(
                                target.card(),
                                card -> targetCriteria
                                        .matchesOn(card)
                                        .flatMap(source -> targets(source, reference))
                                        .map(CurrentResourceVersion::version)
                                        .collect(Collectors.toSet()))
                        .contains(target.version())
                || hasLinkedMatch(
                        resources.findReferrers(target, targetCriteria.type, MAX_EXAMINED + 1).stream()
                                .filter(targetCriteria::matches)
                                .filter(source -> targets(source, reference)
                                        .anyMatch(each -> each.version().equals(target.version()))),
                        target);
    }

    /**
     * Returns whether a chained search parameter matched at least one of the resources related to {@code from}. A match
     * on another card discloses information about that card, so the card is recorded for the access audit log.
     */
    private boolean hasLinkedMatch(Stream<CurrentResourceVersion> linked, CurrentResourceVersion from) {
        Optional<CardId> card = linked.findFirst().map(CurrentResourceVersion::card);
        card.filter(other -> !other.equals(from.card())).ifPresent(referencedCards::add);
        return card.isPresent();
    }

    private Optional<Set<CardId>> cards(String type, ChainedParameter chain, List<TargetCriteria> targets) {
        Set<CardId> cards = new HashSet<>();
        for (TargetCriteria targetCriteria : targets) {
            Optional<Set<CardId>> targetCards =
                    targetCriteria.chainPredicate.cards().get();
            if (targetCards.isEmpty()) {
                return Optional.empty();
            }
            boolean isNarrow = targetCards.get().stream()
                    .flatMap(targetCriteria::matchesOn)
                    .allMatch(match -> addRelatedCards(cards, type, chain, match));
            if (!isNarrow) {
                return Optional.empty();
            }
        }
        return cards.size() <= MAX_TRACKED_CARDS ? Optional.of(cards) : Optional.empty();
    }

    /** Adds the cards of the resources that are related to a match. Returns false if there are too many to list. */
    private boolean addRelatedCards(
            Set<CardId> cards, String type, ChainedParameter chain, CurrentResourceVersion match) {
        List<CurrentResourceVersion> related = chain.reverse()
                ? targets(match, chain.reference()).toList()
                : resources.findReferrers(match, type, ResourceSearch.MAX_RESOURCES + 1);
        cards.addAll(linkedCards(match.card()));
        related.stream().filter(access::allows).forEach(linked -> cards.add(linked.card()));
        return related.size() <= ResourceSearch.MAX_RESOURCES;
    }

    private static boolean isAbout(SearchParameter reference, String target) {
        return target.equals(PATIENT) && SearchPredicateFactory.isPatientParameter(reference);
    }

    private Stream<CurrentResourceVersion> targets(CurrentResourceVersion source, SearchParameter reference) {
        ReferencedResourceLookup onCard =
                links.computeIfAbsent(source.card(), card -> new ReferencedResourceLookup(resources, card));
        return source.search().of(reference.name()).stream().flatMap(text -> onCard.find(text).stream());
    }

    private Set<CardId> linkedCards(CardId card) {
        return joined.computeIfAbsent(card, new LinkedCardFinder(resources)::of);
    }

    private void countExamined() {
        if (++examined > MAX_EXAMINED) {
            throw ResourceSearch.tooWide(MAX_EXAMINED + " linked resources");
        }
    }
}
