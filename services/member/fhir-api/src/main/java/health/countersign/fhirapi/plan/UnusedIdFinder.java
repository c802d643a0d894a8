package health.countersign.fhirapi.plan;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds out with few queries which ids of a Bundle's entries are not in the store. Most entries of an import are new,
 * and each would otherwise need several queries that find nothing. The entries are checked in pages, so that the work
 * for a Bundle with many patients does not grow with the product of its entries and its cards.
 */
final class UnusedIdFinder {

    private static final int PAGE_SIZE = 128;

    private record CardPage(CardId card, int page) {}

    private final SqlSession session;
    private final OrganizationId self;
    private final List<Entry> entries;
    private final Map<Integer, List<SourceResourceIdentity>> sources = new HashMap<>();
    private final Map<Integer, Set<String>> unusedNames = new HashMap<>();
    private final Map<CardPage, Set<String>> unusedOnCards = new HashMap<>();
    private final Set<CardPage> requested = new HashSet<>();

    UnusedIdFinder(SqlSession session, OrganizationId self, List<Entry> entries) {
        this.session = session;
        this.self = self;
        this.entries = entries;
    }

    /** Returns false if no stored resource has this UUID, which the entry at an index might use, as its FHIR id. */
    boolean mayBeUsed(int index, String uuid) {
        return entries.size() == 1
                || !unusedNames
                        .computeIfAbsent(
                                index / PAGE_SIZE,
                                page -> new ResourceRepository(session)
                                        .unusedNames(sources(page).stream()
                                                .filter(SourceResourceIdentity::isGlobal)
                                                .flatMap(
                                                        source -> Stream.of(source.id(), source.alternativeId(self, 1)))
                                                .toList()))
                        .contains(uuid);
    }

    /** Returns false if no change of the card has an entry with this id, which the entry at an index might use. */
    boolean mayBeUsed(int index, CardId card, String id) {
        CardPage key = new CardPage(card, index / PAGE_SIZE);
        // A query for the whole page pays off only if the card has more than one of its entries.
        return requested.add(key)
                || !unusedOnCards
                        .computeIfAbsent(
                                key,
                                first -> new EntryTable(session)
                                        .unusedIds(
                                                card,
                                                sources(key.page()).stream()
                                                        .map(SourceResourceIdentity::id)
                                                        .toList()))
                        .contains(id);
    }

    private List<SourceResourceIdentity> sources(int page) {
        return sources.computeIfAbsent(
                page,
                first -> entries
                        .subList(
                                Math.min(entries.size(), page * PAGE_SIZE),
                                Math.min(entries.size(), (page + 1) * PAGE_SIZE))
                        .stream()
                        .map(SourceResourceIdentity::of)
                        .toList());
    }
}
