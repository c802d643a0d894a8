package health.countersign.fhirapi.search;

import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.GlobalIndexKeyBuilder;
import health.countersign.fhir.search.GlobalIndexKeyBuilder.Range;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Optional;

/**
 * Finds the candidates of a search across all patients through its most selective indexed parameter. For example, a
 * search by a common name and a birth date reads only the Patients with that birth date.
 */
record SelectiveIndexSearch(ResourceRepository resources) {
    private static final int FIRST_PROBE = 10;
    private static final int PROBE_FACTOR = 10;

    /** Returns a superset of the matches, or empty if none of the criteria is indexed. */
    Optional<List<CurrentResourceVersion>> candidates(String type, List<Criterion> criteria) {
        List<List<Range>> indexed = criteria.stream()
                .flatMap(criterion -> GlobalIndexKeyBuilder.of(type, criterion).stream())
                .toList();
        return indexed.isEmpty()
                ? Optional.empty()
                : Optional.of(ResourceSearch.requireWithinLimit(
                        resources.findInRanges(narrowest(indexed), ResourceSearch.MAX_RESOURCES + 1)));
    }

    /** Counts keys up to a growing limit, so that the effort depends on the narrowest choice and not on the widest. */
    private List<Range> narrowest(List<List<Range>> choices) {
        for (int limit = FIRST_PROBE;
                choices.size() > 1 && limit <= ResourceSearch.MAX_RESOURCES;
                limit *= PROBE_FACTOR) {
            int maxKeys = limit;
            Optional<List<Range>> narrow = choices.stream()
                    .filter(ranges -> resources.countKeys(ranges, maxKeys + 1) <= maxKeys)
                    .findFirst();
            if (narrow.isPresent()) {
                return narrow.get();
            }
        }
        return choices.get(0);
    }
}
