package health.countersign.member.citation;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines the Encounter for which a claim references a treatment or diagnosis. The organization that is asked for
 * proof of that entry records the Encounter in its audit log.
 */
final class BilledEncounterResolver {
    /**
     * For each list in a Claim, such as {@code diagnosis}, the field of {@code Claim.item} that refers to its elements
     * by sequence number.
     */
    private static final Map<String, String> SEQUENCES = Map.of(
            "diagnosis", "diagnosisSequence",
            "procedure", "procedureSequence",
            "supportingInfo", "informationSequence");

    private BilledEncounterResolver() {}

    /**
     * Returns the Encounter of the claim item that uses the given reference, or else the claim's first Encounter.
     * Returns empty if the reference is itself an item's Encounter.
     */
    static Optional<FhirReference> of(JsonNode claim, FoundReference care) {
        String[] path = care.pointer().split("/", -1);
        if (path[1].equals("item")) {
            return Optional.empty();
        }
        String sequences = SEQUENCES.getOrDefault(path[1], "");
        JsonNode number =
                claim.path(path[1]).path(path.length > 2 ? index(path[2]) : 0).path("sequence");
        return Stream.concat(
                        items(claim)
                                .filter(item -> elements(item.path(sequences)).anyMatch(number::equals)),
                        items(claim))
                .flatMap(item -> elements(item.path("encounter")))
                .map(visit -> FhirReference.of(visit.path("reference").asText("")))
                .filter(FhirReference::isLocal)
                .findFirst();
    }

    private static int index(String text) {
        return text.matches("\\d{1,6}") ? Integer.parseInt(text) : 0;
    }

    private static Stream<JsonNode> items(JsonNode claim) {
        return elements(claim.path("item"));
    }

    private static Stream<JsonNode> elements(JsonNode list) {
        return list.valueStream();
    }
}
