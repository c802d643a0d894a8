package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.ResourceRepository;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the resources that {@code _include} and {@code _revinclude} add to a page, without duplicates. */
record IncludedResourceFinder(
        ResourceRepository resources, ResourceAccessPolicy access, FhirResourceRenderer renderer) {

    List<CurrentResourceVersion> of(List<CurrentResourceVersion> page, List<IncludeParameter> includes) {
        Set<Version> matches =
                page.stream().map(CurrentResourceVersion::version).collect(Collectors.toSet());
        Map<Version, CurrentResourceVersion> found = new LinkedHashMap<>();
        for (IncludeParameter include : includes) {
            List<CurrentResourceVersion> more =
                    include.reverse() ? referring(page, matches, include) : referenced(page, include);
            more.stream()
                    .filter(access::allows)
                    .filter(resource -> !matches.contains(resource.version()))
                    .forEach(resource -> found.put(resource.version(), resource));
        }
        return List.copyOf(found.values());
    }

    private List<CurrentResourceVersion> referenced(List<CurrentResourceVersion> page, IncludeParameter include) {
        return page.stream()
                .flatMap(resource -> include.targets(resource, renderer.links(resource.card())))
                .toList();
    }

    private List<CurrentResourceVersion> referring(
            List<CurrentResourceVersion> page, Set<Version> matches, IncludeParameter include) {
        Set<CardId> cards = page.stream().map(CurrentResourceVersion::card).collect(Collectors.toSet());
        Stream<CurrentResourceVersion> ofOtherCards = page.stream()
                .flatMap(target -> ResourceSearch.requireWithinLimit(
                        resources.findReferrers(target, include.source(), ResourceSearch.MAX_RESOURCES + 1))
                        .stream());
        Predicate<CurrentResourceVersion> refers = source -> include.targets(source, renderer.links(source.card()))
                .anyMatch(target -> matches.contains(target.version()));
        Stream<CurrentResourceVersion> ofSameCards = cards.stream()
                .flatMap(card -> ResourceSearch.requireWithinLimit(new CardResourceStreams(resources.session())
                                .ofType(card, include.source())
                                .filter(refers.and(access::allows))
                                .limit(ResourceSearch.MAX_RESOURCES + 1L)
                                .toList())
                        .stream());
        return Stream.concat(ofSameCards, ofOtherCards.filter(refers)).toList();
    }
}
