package health.countersign.member.billing;

import health.countersign.domain.Citation;
import health.countersign.domain.Header;
import health.countersign.store.content.Content;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The evidence about the care that a submission bills.
 *
 * @param citations the proofs that the referenced clinical entries were committed
 * @param confidential the entries of the submission that are known to concern confidential care, by {@code Type/id}
 */
public record BilledCare(List<Citation> citations, Map<String, ConfidentialCare> confidential) {
    /** The value for a submission that bills nothing. */
    public static final BilledCare NONE = of(List.of());

    public BilledCare {
        citations = List.copyOf(citations);
        confidential = Map.copyOf(confidential);
    }

    /** Returns evidence that consists only of citations. */
    public static BilledCare of(List<Citation> citations) {
        return new BilledCare(citations, Map.of());
    }

    /** Returns the evidence for signing the content of a change again. A confidential claim keeps its audience. */
    public static BilledCare of(Header header, Content content) {
        Map<String, ConfidentialCare> confidential = new HashMap<>();
        header.audience()
                .filter(audience -> header.isConfidentialClaim())
                .ifPresent(audience -> content.entries()
                        .forEach(entry -> confidential.put(
                                entry.name(),
                                new ConfidentialCare(audience.level(), Set.copyOf(audience.members()), true))));
        return new BilledCare(content.citations(), confidential);
    }
}
