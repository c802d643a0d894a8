package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FoundReference;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the clinical resources for which a claim needs a citation (proof that the resource was committed). Citations
 * let reviewers verify billed care without read access to the medical section.
 */
public final class RequiredCitationFinder {
    /**
     * The fields of a clinical resource that are disclosed as proof of the billed care to the organizations that review
     * a claim. The resource's full content is not disclosed.
     */
    public static final List<String> FIELDS = List.of("type", "id", "code", "period", "encounter", "patient");

    private static final List<String> CLAIM_PATHS = List.of(
            "item.encounter",
            "procedure.procedureReference",
            "prescription",
            "diagnosis.diagnosisReference",
            "supportingInfo.valueReference");

    private RequiredCitationFinder() {}

    /**
     * Returns a Claim's references to clinical resources that need a citation (proof that the resource was committed).
     * The result is empty for other resource types.
     */
    public static Stream<FoundReference> requiredBy(JsonNode resource) {
        return resource.path("resourceType").asText("").equals("Claim") ? at(resource, CLAIM_PATHS) : Stream.empty();
    }

    public static Stream<FoundReference> at(JsonNode resource, List<String> paths) {
        return paths.stream()
                .flatMap(path -> FoundReference.at(resource, path))
                .filter(found -> found.reference().isLocal());
    }
}
