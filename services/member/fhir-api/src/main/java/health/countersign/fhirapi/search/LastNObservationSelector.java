package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.search.SearchParameterRegistry;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the result of {@code $lastn}: the latest Observations for each code and patient. */
final class LastNObservationSelector {
    private static final SearchParameter DATE =
            SearchParameterRegistry.r4().find("Observation", "date").orElseThrow();

    private final ResourceRepository resources;
    private final Map<CardId, CardId> people = new HashMap<>();

    LastNObservationSelector(ResourceRepository resources) {
        this.resources = resources;
    }

    /**
     * Returns the latest {@code max} Observations for each code. Observations that have any coding in common are
     * treated as having the same code. If several Observations tie for the last place because they have the same date,
     * all are returned, even if that exceeds {@code max}.
     */
    List<CurrentResourceVersion> select(List<CurrentResourceVersion> all, int max) {
        Map<String, String> sameAs = new HashMap<>();
        Map<CurrentResourceVersion, String> first = new HashMap<>();
        for (CurrentResourceVersion observation : all) {
            List<String> codes = codes(observation);
            first.put(observation, codes.get(0));
            String kind = kind(sameAs, codes.get(0));
            codes.stream()
                    .map(code -> kind(sameAs, code))
                    .filter(other -> !other.equals(kind))
                    .forEach(other -> sameAs.put(other, kind));
        }
        return all.stream().collect(Collectors.groupingBy(each -> kind(sameAs, first.get(each)))).values().stream()
                .flatMap(kind -> latest(kind, max))
                .toList();
    }

    /**
     * Returns the one code that represents the given code and all of its equivalents. Two codes are equivalent if they
     * occur together in one Observation.
     */
    private static String kind(Map<String, String> sameAs, String code) {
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

    private static Stream<CurrentResourceVersion> latest(List<CurrentResourceVersion> kind, int max) {
        String last = kind.stream()
                .map(each -> each.sortKey(DATE))
                .sorted(Comparator.reverseOrder())
                .skip(max - 1L)
                .findFirst()
                .orElse("");
        return kind.stream().filter(each -> each.sortKey(DATE).compareTo(last) >= 0);
    }
}
