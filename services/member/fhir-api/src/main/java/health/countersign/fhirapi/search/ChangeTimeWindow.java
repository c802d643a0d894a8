package health.countersign.fhirapi.search;

import health.countersign.fhir.search.DateCondition;
import health.countersign.fhir.search.DateInterval;
import java.util.stream.Stream;

/**
 * The period to which the {@code _lastUpdated} parameters limit a search. A client that polls for recent changes thus
 * causes no reads of older resources. The period contains all matches, but a resource in it need not match.
 *
 * @param from the inclusive start, in epoch milliseconds
 * @param until the inclusive end, in epoch milliseconds
 */
record ChangeTimeWindow(long from, long until) {
    static ChangeTimeWindow of(SearchQuery query) {
        return new ChangeTimeWindow(
                bounds(query, "g[et]").mapToLong(DateInterval::low).max().orElse(Long.MIN_VALUE),
                bounds(query, "l[et]").mapToLong(DateInterval::high).min().orElse(Long.MAX_VALUE));
    }

    /** Returns the values that have one of the prefixes. A list of alternatives is not a bound. */
    private static Stream<DateInterval> bounds(SearchQuery query, String prefixes) {
        return query.applied().stream()
                .filter(parameter -> parameter.getKey().equals("_lastUpdated")
                        && parameter.getValue().matches(prefixes + "[^,]+"))
                .map(parameter -> DateCondition.of(parameter.getValue()).interval());
    }
}
