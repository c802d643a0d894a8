package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.search.SearchParameterRegistry;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Selects the result of {@code $lastn}: the latest Observations for each code and patient. Observations that have any
 * coding in common are treated as having the same code. Only the ids of the latest Observations are held in memory.
 */
final class LastNObservationSelector {
    private static final String OBSERVATION = "Observation";
    private static final SearchParameter DATE =
            SearchParameterRegistry.r4().find(OBSERVATION, "date").orElseThrow();

    private final ResourceRepository resources;
    private final int max;
    private final Map<CardId, CardId> people = new HashMap<>();
    private final Map<String, String> sameAs = new HashMap<>();
    private final Map<String, LatestNames> byFirstCode = new HashMap<>();

    /** The FHIR ids of a group's latest {@code max} Observations, and of those that tie with the oldest of them. */
    private final class LatestNames {
        private final NavigableMap<String, List<String>> byDate = new TreeMap<>();
        private int size;

        void add(String date, List<String> names) {
            byDate.computeIfAbsent(date, first -> new ArrayList<>()).addAll(names);
            size += names.size();
            while (size - byDate.firstEntry().getValue().size() >= max) {
                size -= byDate.pollFirstEntry().getValue().size();
            }
        }
    }

    /** Creates a selector for the latest {@code max} Observations of each code, where {@code max} is positive. */
    LastNObservationSelector(ResourceRepository resources, int max) {
        this.resources = resources;
        this.max = max;
    }

    void add(CurrentResourceVersion observation) {
        List<String> codes = codes(observation);
        String kind = kind(codes.getFirst());
        codes.stream().map(this::kind).filter(other -> !other.equals(kind)).forEach(other -> sameAs.put(other, kind));
        byFirstCode
                .computeIfAbsent(codes.getFirst(), first -> new LatestNames())
                .add(observation.sortKey(DATE), List.of(observation.name()));
    }

    /**
     * Returns the latest of the added Observations. If several tie for the last place because they have the same date,
     * all are returned, even if that exceeds {@code max}.
     */
    Stream<CurrentResourceVersion> selected() {
        Map<String, LatestNames> byKind = new HashMap<>();
        byFirstCode.forEach((code, latest) ->
                latest.byDate.forEach(byKind.computeIfAbsent(kind(code), first -> new LatestNames())::add));
        Stream<String> names = byKind.values().stream()
                .flatMap(latest -> latest.byDate.values().stream())
                .flatMap(List::stream);
        return new CardResourceStreams(resources.session()).named(OBSERVATION, names);
    }

    /**
     * Returns the one code that represents the given code and all of its equivalents. Two codes are equivalent if they
     * occur together in one Observation.
     */
    private String kind(String code) {
        String kind = code;
        while (sameAs.containsKey(kind)) {
            kind = sameAs.get(kind);
        }
        return kind;
    }

    /**
     * Returns the keys by which an Observation is grouped: its codes, or its code text if it has no codings. Each key
     * starts with the id of the patient's card, so that different patients never share a group.
     */
    private List<String> codes(CurrentResourceVersion observation) {
        CardId person = people.computeIfAbsent(
                observation.card(),
                card -> new LinkedCardFinder(resources).of(card).first());
        List<String> codes = observation.search().of("code");
        return (codes.isEmpty() ? List.of(text(observation)) : codes)
                .stream().map(code -> person + " " + code).toList();
    }

    private String text(CurrentResourceVersion observation) {
        return resources.tree(observation).at("/code/text").asText();
    }
}
