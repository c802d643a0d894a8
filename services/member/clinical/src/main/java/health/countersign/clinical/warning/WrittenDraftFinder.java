package health.countersign.clinical.warning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.plan.BundlePlan;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.RequestedResourceWrite;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the entries of a write request that get a clinical check.
 *
 * @param responses the response to each entry, by index
 */
record WrittenDraftFinder(BundleRequest bundle, BundlePlan plan, Map<Integer, ObjectNode> responses) {
    static final Set<String> CHECKED_TYPES = Set.of(
            "MedicationRequest",
            "MedicationStatement",
            "MedicationDispense",
            "MedicationAdministration",
            "ServiceRequest",
            "Immunization",
            "Observation");

    /** Returns whether the request may have an entry to check. It does not block. */
    boolean hasCandidates() {
        return accepted().findAny().isPresent();
    }

    /** Returns the entries that the request has written or proposed, whether or not they are due. */
    Stream<WrittenDraft> written() {
        return accepted().filter(plan.writes()::containsKey).map(index -> {
            RequestedResourceWrite write = plan.writes().get(index);
            return new WrittenDraft(index, write.card(), write.resource());
        });
    }

    /**
     * Returns the entries that were already stored, if the caller may read them. A client that repeats an order after a
     * timeout has not seen its warnings yet.
     */
    Stream<WrittenDraft> unchanged(ResourceAccessPolicy access) {
        ResourceRepository resources = new ResourceRepository(access.session());
        Set<CurrentResourceVersion.Version> found = new HashSet<>();
        return accepted()
                .filter(index -> !plan.writes().containsKey(index))
                .flatMap(index -> stored(resources, index)
                        .filter(entry -> access.allows(entry) && found.add(entry.version()))
                        .map(entry -> new WrittenDraft(index, entry.card(), resources.tree(entry)))
                        .stream());
    }

    /** Resolves a reference to a resource that the request has written to a card. */
    Optional<JsonNode> resolve(CardId card, String reference) {
        FhirReference target = FhirReference.of(reference);
        return plan.writes().values().stream()
                .filter(write -> target.isLocal()
                        && write.card().equals(card)
                        && write.entry().id().equals(target.id())
                        && target.type().stream().allMatch(write.entry().type()::equals))
                .map(RequestedResourceWrite::resource)
                .findFirst();
    }

    private Optional<CurrentResourceVersion> stored(ResourceRepository resources, int index) {
        String url = responses.get(index).path("fullUrl").asText();
        return resources.find(bundle.entries().get(index).type(), url.substring(url.lastIndexOf('/') + 1));
    }

    private Stream<Integer> accepted() {
        return IntStream.range(0, bundle.entries().size())
                .filter(index -> !bundle.entries().get(index).isRead()
                        && CHECKED_TYPES.contains(bundle.entries().get(index).type())
                        && plan.decisions().get(index).sameAs().isEmpty()
                        && responses.get(index).at("/response/status").asText().startsWith("2"))
                .boxed();
    }
}
