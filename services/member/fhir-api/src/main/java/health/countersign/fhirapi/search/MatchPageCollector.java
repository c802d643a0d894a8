package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.fhirapi.search.ResourceSearch.Match;
import health.countersign.fhirapi.search.ResourceSearch.SearchResult;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;

/** Selects one page from matches that arrive in any order. It holds only that page in memory, and counts the rest. */
final class MatchPageCollector {
    private final Comparator<Cursor> order;
    private final PageRequest page;

    /** The first matches after the cursor, with the last of them at the head. One extra shows that a page follows. */
    private final PriorityQueue<Match> first;

    private final Set<CardId> cards = new HashSet<>();
    private long total;

    MatchPageCollector(Comparator<Cursor> order, PageRequest page) {
        this.order = order;
        this.page = page;
        this.first = new PriorityQueue<>(Comparator.comparing(Match::place, order.reversed()));
    }

    void add(Match match) {
        total++;
        cards.add(match.resource().card());
        if (page.after().isPresent()
                && order.compare(match.place(), page.after().get()) <= 0) {
            return;
        }
        if (first.size() <= page.count()) {
            first.add(match);
        } else if (order.compare(match.place(), first.element().place()) < 0) {
            first.remove();
            first.add(match);
        }
    }

    /**
     * Returns the page. A result that is only a count names the cards of the counted resources for the access audit
     * log, because a count over a few patients discloses information about each of them.
     */
    SearchResult result() {
        OptionalLong count = OptionalLong.of(total);
        if (page.count() == 0) {
            return SearchResult.ofCount(count, cards.size() > PageRequest.MAX_COUNT ? Set.of() : cards);
        }
        List<Match> sorted =
                first.stream().sorted(Comparator.comparing(Match::place, order)).toList();
        if (sorted.size() <= page.count()) {
            return new SearchResult(sorted, Optional.empty(), count);
        }
        List<Match> matches = sorted.subList(0, page.count());
        return new SearchResult(matches, Optional.of(matches.getLast().place()), count);
    }
}
