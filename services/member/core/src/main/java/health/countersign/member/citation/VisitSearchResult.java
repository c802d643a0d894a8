package health.countersign.member.citation;

import health.countersign.domain.StrictObjectReader;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a search for a billed visit.
 *
 * @param withheld the reason why the requester may not get a restricted visit, if that can explain an empty result
 */
public record VisitSearchResult(List<BillableVisit> visits, Optional<String> withheld) {
    static final VisitSearchResult NONE = new VisitSearchResult(List.of(), Optional.empty());

    static VisitSearchResult withheld(String reason) {
        return new VisitSearchResult(List.of(), Optional.of(reason));
    }

    /** Combines the results of several organizations. A visit that the query names by its reference wins. */
    static VisitSearchResult merge(List<VisitSearchResult> results, BillableVisitQuery query) {
        List<BillableVisit> all = results.stream()
                .flatMap(result -> result.visits.stream())
                .distinct()
                .toList();
        List<BillableVisit> named = all.stream()
                .filter(visit -> query.number().equals(Optional.of(visit.reference())))
                .toList();
        if (!named.isEmpty()) {
            return new VisitSearchResult(named, Optional.empty());
        }
        return results.stream()
                .filter(result -> result.withheld.isPresent())
                .findFirst()
                .orElse(new VisitSearchResult(all, Optional.empty()));
    }

    /** Returns the HTTP response body. */
    public Map<String, Object> tree() {
        Map<String, Object> tree = new HashMap<>();
        tree.put(
                "visits",
                visits.stream()
                        .map(visit -> Map.of("reference", visit.reference(), "start", visit.start()))
                        .toList());
        withheld.ifPresent(reason -> tree.put("withheld", reason));
        return tree;
    }

    static VisitSearchResult of(Object tree) {
        StrictObjectReader result = StrictObjectReader.of(tree);
        return new VisitSearchResult(
                result.list("visits", each -> {
                    StrictObjectReader fields = StrictObjectReader.of(each);
                    return new BillableVisit(fields.string("reference"), fields.string("start"));
                }),
                result.has("withheld")
                        ? Optional.of(CrossOrganizationHttpClient.truncate(result.string("withheld")))
                        : Optional.empty());
    }
}
