package health.countersign.fhirapi.plan;

import health.countersign.domain.CardId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The planned writes of a Bundle.
 *
 * @param decisions the decision for each entry
 * @param writes the resources to write, by entry index
 * @param conditions the searches of conditional writes, by entry index. Each is repeated before its resource is
 *     created, and must still find no match
 * @param disclosedCards the cards whose existing data the responses reveal
 */
public record BundlePlan(
        List<EntryDecision> decisions,
        Map<Integer, RequestedResourceWrite> writes,
        Map<Integer, ConditionalWriteSearch> conditions,
        Set<CardId> disclosedCards) {}
