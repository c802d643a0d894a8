package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.fhir.search.Criterion;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.DirectoryRepository;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Executes FHIR searches. If a search names a patient or resource, only the cards of that patient or resource are read.
 * Any other search uses the search index if possible. As a last resort, all resources of the type are scanned in the
 * order in which they were last changed.
 */
public record ResourceSearch(
        ResourceRepository resources,
        ResourceAccessPolicy access,
        OrganizationDataVisibility visibility,
        String baseUrl) {
    /**
     * The maximum number of resources that a search sorts in memory. It also limits how many resources are examined to
     * fill one page.
     */
    static final int MAX_RESOURCES = 10_000;

    private static final int SCAN_BATCH_SIZE = 1_000;

    /**
     * A resource that matches a search, with the cursor from which the next page starts if this resource is the last on
     * its page.
     */
    public record Match(CurrentResourceVersion resource, Cursor place) {}

    /**
     * The result of a search.
     *
     * @param next the cursor of the next page; empty if there are no more matches
     * @param total the number of matches on all pages, if known
     * @param countedCards for a search that returns only a count, the cards of the counted resources, which are
     *     recorded in the access audit log. The set is empty if their number exceeds the maximum page size.
     * @param scope the cards and conditions that the search used
     */
    public record SearchResult(
            List<Match> matches, Optional<Cursor> next, OptionalLong total, Set<CardId> countedCards, Scope scope) {
        private static final Scope ANYWHERE = new Scope(Set.of(), resource -> false);

        public SearchResult(List<Match> matches, Optional<Cursor> next, OptionalLong total) {
            this(matches, next, total, Set.of(), ANYWHERE);
        }

        /** Returns the result of a search that returns only a count. */
        static SearchResult ofCount(OptionalLong total, Set<CardId> countedCards) {
            return new SearchResult(List.of(), Optional.empty(), total, countedCards, ANYWHERE);
        }

        private SearchResult withScope(Scope searched) {
            return new SearchResult(matches, next, total, countedCards, searched);
        }

        /**
         * Returns the cards that the search named, counted or examined. They must be recorded in the access audit log,
         * because the result reveals information about them even if it contains none of their resources.
         */
        Set<CardId> disclosedCards() {
            Set<CardId> cards = new HashSet<>(countedCards);
            cards.addAll(scope.cards());
            cards.addAll(scope.chainResult().evaluatedCards());
            cards.addAll(scope.chainResult().referencedCards());
            return cards;
        }
    }

    /**
     * Describes which cards a search covered and which conditions it applied.
     *
     * @param cards the cards to which the search is limited, for example by a {@code patient} parameter; empty if the
     *     search has no such limit or names only unknown patients
     */
    record Scope(Set<CardId> cards, Predicate<CurrentResourceVersion> filters, ChainedSearch.ChainResult chainResult) {
        Scope(Set<CardId> cards, Predicate<CurrentResourceVersion> filters) {
            this(cards, filters, ChainedSearch.ChainResult.NONE);
        }
    }

    /** Runs a search. A search by identifier omits the copies of a provider that a directory lists. */
    public SearchResult find(SearchQuery query) {
        String type = query.type().orElseThrow();
        boolean hidesCopies = DirectoryContentPolicy.allowsType(type)
                && !type.equals(DirectoryContentPolicy.MEDICATION)
                && query.criteria().stream()
                        .anyMatch(criterion -> criterion.parameter().name().equals("identifier"));
        return hidesCopies
                ? findAmong(query, resource -> !isCopyOfDirectoryEntry(resource))
                : find(query, (cards, filters) -> find(query, cards, filters));
    }

    /** Runs a search with an additional condition. */
    public SearchResult findAmong(SearchQuery query, Predicate<CurrentResourceVersion> condition) {
        SearchPredicate additional = new SearchPredicate(condition, Optional.empty(), false);
        return find(
                query,
                (cards, filters) -> find(
                        query,
                        cards,
                        Stream.concat(filters.stream(), Stream.of(additional)).toList()));
    }

    private boolean isCopyOfDirectoryEntry(CurrentResourceVersion resource) {
        return !resource.isInDirectory()
                && new DirectoryRepository(resources)
                        .findSame(resources.tree(resource), any -> true)
                        .isPresent();
    }

    /** Runs {@code $lastn}: returns the latest Observations for each code, for the patients that the search names. */
    SearchResult latest(SearchQuery query, int max) {
        return find(query, (cards, filters) -> {
            Set<CardId> named = cards.orElseThrow(() ->
                    Problems.malformed("$lastn requires a patient, as in $lastn?patient=123&category=vital-signs."));
            LastNObservationSelector selector = new LastNObservationSelector(resources, max);
            matchesOnCards(query, named, filters).forEach(selector::add);
            return sorted(query, selector.selected());
        });
    }

    /**
     * Compiles the conditions of a query to predicates, and calls {@code finder} to run the search.
     *
     * @param finder takes the cards to search and the predicates. The first argument is empty if the search is not
     *     limited to specific cards.
     */
    private SearchResult find(
            SearchQuery query, BiFunction<Optional<Set<CardId>>, List<SearchPredicate>, SearchResult> finder) {
        String type = query.type().orElseThrow();
        SearchPredicateFactory conditions = new SearchPredicateFactory(resources, baseUrl, access.allowedCards(type));
        List<SearchPredicate> filters = new ArrayList<>();
        access.allowedCards(type).ifPresent(cards -> filters.add(SearchPredicate.on(cards)));
        query.criteria().forEach(criterion -> filters.add(conditions.of(type, criterion)));
        Optional<Set<CardId>> named = cards(filters);
        if (type.equals("Patient") && named.isEmpty() && !query.isUnfiltered()) {
            filters.add(new SearchPredicate(access::isSearched, Optional.empty(), false));
        }
        ChainedSearch chains = new ChainedSearch(resources, access, visibility, conditions);
        List<ChainedSearch.ChainPredicate> tests =
                query.chains().stream().map(chain -> chains.of(type, chain)).toList();
        tests.forEach(
                chainPredicate -> filters.add(new SearchPredicate(chainPredicate.holds(), Optional.empty(), false)));
        SearchResult found = finder.apply(
                named.or(() -> tests.stream()
                        .flatMap(chainPredicate -> chainPredicate.cards().get().stream())
                        .findFirst()),
                filters);
        return found.withScope(
                new Scope(named.orElse(Set.of()), resource -> matches(resource, filters), chains.result()));
    }

    private SearchResult find(SearchQuery query, Optional<Set<CardId>> cards, List<SearchPredicate> filters) {
        String type = query.type().orElseThrow();
        List<CurrentResourceVersion> members = new MemberOrganizationRenderer(visibility).search(query);
        if (!members.isEmpty()) {
            Stream<CurrentResourceVersion> stored = cards.map(named -> matchesOnCards(query, named, filters))
                    .orElseGet(() -> filter(findByIndex(type, query.criteria()).orElseGet(() -> all(query)), filters));
            return sorted(query, Stream.concat(members.stream().filter(access::allows), stored));
        }
        if (cards.isPresent()) {
            return findOnCards(query, cards.get(), filters);
        }
        Optional<List<CurrentResourceVersion>> candidates = findByIndex(type, query.criteria());
        if (candidates.isPresent()) {
            return sorted(query, filter(candidates.get(), filters));
        }
        if (query.order().isByChange()
                && query.page().total() != PageRequest.Total.ACCURATE
                && query.page().count() > 0) {
            return scanInChangeOrder(query, filters);
        }
        OptionalLong count =
                query.isUnfiltered() && query.page().count() == 0 ? access.count(type) : OptionalLong.empty();
        if (count.isPresent()) {
            return new SearchResult(List.of(), Optional.empty(), count);
        }
        return sorted(query, filter(all(query), filters));
    }

    /** Returns a page of all readable resources on the cards, Patients first, with the providers they name. */
    SearchResult everything(Set<CardId> cards, Set<String> types, long since, PageRequest page) {
        return new EverythingSearch(access, visibility, types, since, page)
                .find(cards)
                .withScope(new Scope(cards, access::allows));
    }

    /** Returns the cards to which the conditions limit a search, or empty if they do not limit it. */
    private static Optional<Set<CardId>> cards(List<SearchPredicate> filters) {
        return filters.stream().flatMap(condition -> condition.cards().stream()).reduce((one, other) -> {
            Set<CardId> both = new HashSet<>(one);
            both.retainAll(other);
            return both;
        });
    }

    private SearchResult findOnCards(SearchQuery query, Set<CardId> cards, List<SearchPredicate> filters) {
        String type = query.type().orElseThrow();
        SingleCardCandidateSearch search = new SingleCardCandidateSearch(resources, type);
        Optional<SearchResult> page = Optional.of(cards)
                .filter(all -> all.size() == 1 && filters.stream().allMatch(SearchPredicate::matchesAll))
                .map(all -> all.iterator().next())
                .filter(card -> access.allowsAll(type, card))
                .flatMap(card -> search.page(card, query.order(), query.page()));
        return page.orElseGet(() -> sorted(query, matchesOnCards(query, cards, filters)));
    }

    /** Streams the matches on some cards. A card of which the caller may read nothing is not read at all. */
    private Stream<CurrentResourceVersion> matchesOnCards(
            SearchQuery query, Set<CardId> cards, List<SearchPredicate> filters) {
        SingleCardCandidateSearch search =
                new SingleCardCandidateSearch(resources, query.type().orElseThrow());
        return cards.stream()
                .filter(access::lists)
                .flatMap(card -> search.candidates(card, query.criteria()))
                .filter(candidate -> matches(candidate, filters));
    }

    private Optional<List<CurrentResourceVersion>> findByIndex(String type, List<Criterion> criteria) {
        return new SelectiveIndexSearch(resources)
                .candidates(type, criteria)
                .or(() -> new SearchPredicateFactory(resources, baseUrl, Optional.empty())
                        .directoryReferrers(type, criteria));
    }

    /** Returns all resources of the searched type that were last changed in the searched period. */
    private List<CurrentResourceVersion> all(SearchQuery query) {
        if (isWide(query)) {
            throw tooWide(MAX_RESOURCES + " resources");
        }
        ChangeTimeWindow window = ChangeTimeWindow.of(query);
        return resources.changedAfter(query.type().orElseThrow(), window.from(), new Version(0, 0), MAX_RESOURCES);
    }

    private boolean isWide(SearchQuery query) {
        ChangeTimeWindow window = ChangeTimeWindow.of(query);
        return resources.hasMoreThan(query.type().orElseThrow(), window.from(), window.until(), MAX_RESOURCES);
    }

    static List<CurrentResourceVersion> requireWithinLimit(List<CurrentResourceVersion> found) {
        if (found.size() > MAX_RESOURCES) {
            throw tooWide(MAX_RESOURCES + " resources");
        }
        return found;
    }

    /**
     * Returns the exception for a search that would examine too many resources.
     *
     * @param limit the limit and its unit, such as "10000 resources"
     */
    static ProblemException tooWide(String limit) {
        return new ProblemException(
                400,
                "search-too-wide",
                "Search too broad",
                "The search would examine more than " + limit + ". Narrow it by patient or by other parameters.");
    }

    private Stream<CurrentResourceVersion> filter(
            List<CurrentResourceVersion> candidates, List<SearchPredicate> filters) {
        return candidates.stream().filter(candidate -> matches(candidate, filters));
    }

    private boolean matches(CurrentResourceVersion candidate, List<SearchPredicate> filters) {
        return access.allows(candidate)
                && filters.stream().allMatch(condition -> condition.predicate().test(candidate));
    }

    private static SearchResult sorted(SearchQuery query, Stream<CurrentResourceVersion> found) {
        SortOrder order = query.order();
        MatchPageCollector page = new MatchPageCollector(order.comparator(), query.page());
        found.forEach(resource -> page.add(new Match(resource, order.cursor(resource))));
        return page.result();
    }

    /**
     * Returns the next page by scanning resources in order of their last update. The scan stops after it finds one more
     * match than fits on the page. It also stops when it has examined the maximum number of resources.
     */
    private SearchResult scanInChangeOrder(SearchQuery query, List<SearchPredicate> filters) {
        ChangeOrderResourceScanner scan = new ChangeOrderResourceScanner(resources, query);
        int count = query.page().count();
        List<Match> matches = new ArrayList<>();
        boolean more = true;
        for (int examined = 0;
                more && examined < MAX_RESOURCES && matches.size() <= count;
                examined += SCAN_BATCH_SIZE) {
            List<CurrentResourceVersion> batch = scan.next(SCAN_BATCH_SIZE);
            filter(batch, filters)
                    .forEach(found -> matches.add(new Match(found, ChangeOrderResourceScanner.cursor(found))));
            more = batch.size() == SCAN_BATCH_SIZE;
        }
        if (matches.size() > count) {
            return new SearchResult(
                    List.copyOf(matches.subList(0, count)),
                    Optional.of(matches.get(count - 1).place()),
                    total(query, filters));
        }
        return new SearchResult(matches, more ? Optional.of(scan.cursor()) : Optional.empty(), total(query, filters));
    }

    /**
     * Returns the total number of matches. Returns empty if the client does not want it, or if counting the matches
     * would require examining more resources than one search is allowed to examine.
     */
    private OptionalLong total(SearchQuery query, List<SearchPredicate> filters) {
        if (query.page().total() == PageRequest.Total.NONE) {
            return OptionalLong.empty();
        }
        String type = query.type().orElseThrow();
        OptionalLong count = query.isUnfiltered() ? access.count(type) : OptionalLong.empty();
        if (count.isPresent()) {
            return count;
        }
        return isWide(query)
                ? OptionalLong.empty()
                : OptionalLong.of(filter(all(query), filters).count());
    }
}
