package health.countersign.member.citation;

import health.countersign.domain.StrictObjectReader;
import java.util.List;
import java.util.Map;

/**
 * The details of an Encounter that are disclosed to the organization that bills it: only the reference and the start
 * time. That organization would learn both anyway, when it requests proof of the visit for its claim.
 *
 * @param reference the reference that every organization's server can resolve
 * @param start the start time, exactly as recorded in the Encounter
 */
public record BillableVisit(String reference, String start) {
    /** Returns the HTTP response body for a list of visits. */
    public static Map<String, Object> tree(List<BillableVisit> visits) {
        return Map.of(
                "visits",
                visits.stream()
                        .map(visit -> Map.of("reference", visit.reference, "start", visit.start))
                        .toList());
    }

    static List<BillableVisit> listOf(Object tree) {
        return StrictObjectReader.of(tree).list("visits", each -> {
            StrictObjectReader fields = StrictObjectReader.of(each);
            return new BillableVisit(fields.string("reference"), fields.string("start"));
        });
    }
}
