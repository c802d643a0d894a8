package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.response.ReferencedResourceLookup;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.ResourceIdCollisionDetector;
import health.countersign.rules.resource.ResourceVersionPolicy;
import health.countersign.store.entry.ResourceRepository;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides whether a Bundle entry is a version of another resource that has the same address on the same card. */
final class SourceVersionComparator {
    private static final String PATIENT = "Patient";

    private final ResourceRepository resources;
    private final BundlePlanningWorkspace plans;

    /** The Medications of the Bundle, by {@code Type/id}. Filled on first use, after the entries are parsed. */
    private Map<String, JsonNode> medications;

    SourceVersionComparator(ResourceRepository resources, BundlePlanningWorkspace plans) {
        this.resources = resources;
        this.plans = plans;
    }

    /** Compares an entry with a resource that an earlier request wrote to the card. */
    boolean isVersion(SourceResourceIdentity source, EntryPlanState entryPlan, CardId card, JsonNode earlier) {
        if (entryPlan.entry.type().equals(PATIENT) || (source.isGlobal() && !source.isUuid())) {
            return true;
        }
        JsonNode sent = withSentDrug(entryPlan);
        JsonNode stored = withStoredDrug(card, earlier);
        return source.isUuid()
                ? ResourceVersionPolicy.isVersion(stored, sent, entryPlan.hasPlaceholderUrl())
                : ResourceIdCollisionDetector.isLikelyMatch(sent, stored);
    }

    /** Compares two entries of the Bundle. */
    boolean isVersion(SourceResourceIdentity source, EntryPlanState entryPlan, EntryPlanState other) {
        JsonNode sent = withSentDrug(entryPlan);
        JsonNode rival = withSentDrug(other);
        return entryPlan.entry.type().equals(PATIENT)
                || (ResourceVersionPolicy.isVersionInOneBundle(sent, rival)
                        && (source.isGlobal() || ResourceIdCollisionDetector.isLikelyMatch(sent, rival)));
    }

    JsonNode withStoredDrug(CardId card, JsonNode stored) {
        return ResourceVersionPolicy.withDrug(
                stored,
                reference -> new ReferencedResourceLookup(resources, card)
                        .find(reference)
                        .map(resources::tree));
    }

    private JsonNode withSentDrug(EntryPlanState entryPlan) {
        return ResourceVersionPolicy.withDrug(
                entryPlan.tree(),
                reference -> Optional.ofNullable(medications().get(reference))
                        .or(() -> plans.findStored(FhirReference.of(reference), Optional.ofNullable(entryPlan.card))
                                .map(resources::tree)));
    }

    private Map<String, JsonNode> medications() {
        if (medications == null) {
            medications = plans.all().stream()
                    .filter(each -> each.item != null && each.entry.type().equals(DirectoryContentPolicy.MEDICATION))
                    .collect(Collectors.toMap(each -> each.item.path(), EntryPlanState::tree, (first, last) -> last));
        }
        return medications;
    }
}
