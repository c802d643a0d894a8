package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FoundReference;
import java.util.List;
import java.util.stream.Stream;

/**
 * Determines which clinical entries a change must cite, so that reviewers who may not read them can verify that they
 * exist.
 */
public final class CareCitations {
    /** The fields that a citation for billing discloses: all except the content. */
    public static final List<String> FIELDS = List.of("type", "id", "code", "period", "encounter", "patient");

    private static final List<String> CLAIM_PATHS = List.of(
            "item.encounter",
            "procedure.procedureReference",
            "prescription",
            "diagnosis.diagnosisReference",
            "supportingInfo.valueReference");

    private CareCitations() {}

    /** Returns a Claim's references to care on its card. Other resource types need no citations. */
    public static Stream<FoundReference> requiredBy(JsonNode resource) {
        return resource.path("resourceType").asText("").equals("Claim") ? at(resource, CLAIM_PATHS) : Stream.empty();
    }

    public static Stream<FoundReference> at(JsonNode resource, List<String> paths) {
        return paths.stream()
                .flatMap(path -> FoundReference.at(resource, path))
                .filter(found -> found.reference().isLocal());
    }
}
