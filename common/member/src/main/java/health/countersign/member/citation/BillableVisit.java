package health.countersign.member.citation;

import health.countersign.domain.StrictObjectReader;
import java.util.List;
import java.util.Map;

/**
 * An Encounter as disclosed to the organization that bills it: only its reference and start time. A citation (the proof
 * attached to a claim) would disclose these too.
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
