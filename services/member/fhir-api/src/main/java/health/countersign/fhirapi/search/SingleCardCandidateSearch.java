package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.fhir.search.CardIndexKeyBuilder;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.GlobalIndexKeyBuilder.Range;
import health.countersign.fhirapi.search.ResourceSearch.Match;
import health.countersign.fhirapi.search.ResourceSearch.SearchResult;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Searches one card and reads as little of it as possible, because a patient may have many thousands of Observations.
 */
record SingleCardCandidateSearch(ResourceRepository resources, String type) {
    private static final Version FIRST = new Version(-1, 0);

    /**
     * Streams candidates for a search on one card. They include every resource on the card that matches all criteria,
     * and possibly other resources.
     */
    Stream<CurrentResourceVersion> candidates(CardId card, List<Criterion> criteria) {
        CardResourceStreams streams = new CardResourceStreams(resources.session());
        return criteria.stream()
                .flatMap(criterion -> CardIndexKeyBuilder.of(card.value(), type, criterion).stream())
                .findFirst()
                .filter(ranges -> resources.hasKeys(card, type))
                .map(ranges -> streams.inRanges(card, type, ranges))
                .orElseGet(() -> streams.ofType(card, type));
    }

    /**
     * Returns one page of a card's resources of this type, without filtering them. Returns empty if the database cannot
     * supply the page in the requested order.
     */
    Optional<SearchResult> page(CardId card, SortOrder order, PageRequest page) {
        if (page.count() == 0) {
            return Optional.of(toResult(card, List.of(), Optional.empty()));
        }
        int limit = page.count() + 1;
        if (order.keys().isEmpty()) {
            Version after = page.after().map(order::version).orElse(FIRST);
            return Optional.of(toResult(card, order, page, resources.ofCard(card, type, after, limit)));
        }
        return order.singleKey()
                .flatMap(key -> CardIndexKeyBuilder.sortRange(card.value(), type, key.parameter())
                        .filter(range -> resources.hasKeys(card, type))
                        .map(range -> sorted(range, key.descending(), order, page)))
                .filter(rows -> rows.size() == limit)
                .map(rows -> toResult(card, order, page, rows));
    }

    /**
     * Returns one page of resources, sorted by a date parameter. One extra resource is fetched to detect whether
     * another page follows.
     *
     * <p>Resources that have no value for the date parameter are not returned. They belong at the end of the sort
     * order, so a page that is not full may be incomplete.
     */
    private List<CurrentResourceVersion> sorted(Range range, boolean descending, SortOrder order, PageRequest page) {
        int limit = page.count() + 1;
        if (page.after().isEmpty()) {
            return resources.sorted(range, descending, descending ? range.end() : range.start(), FIRST, limit);
        }
        Cursor after = page.after().get();
        Version version = order.version(after);
        return SortOrder.value(after)
                .map(date -> resources.sorted(range, descending, range.start() + date, version, limit))
                .orElse(List.of());
    }

    private SearchResult toResult(CardId card, SortOrder order, PageRequest page, List<CurrentResourceVersion> rows) {
        List<Match> matches = rows.stream()
                .limit(page.count())
                .map(resource -> new Match(resource, order.cursor(resource)))
                .toList();
        return toResult(
                card,
                matches,
                rows.size() > matches.size()
                        ? Optional.of(matches.get(matches.size() - 1).place())
                        : Optional.empty());
    }

    private SearchResult toResult(CardId card, List<Match> matches, Optional<Cursor> next) {
        return new SearchResult(matches, next, OptionalLong.of(resources.count(card, type)));
    }
}
