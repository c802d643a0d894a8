package health.countersign.member.citation;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the Encounter under which a claim bills a treatment or diagnosis. The Encounter is sent with the request for
 * proof of that treatment or diagnosis. The organization that supplies the proof records it in its audit log.
 */
final class BilledEncounterResolver {
    /**
     * Describes how a Claim's items refer to its other lists. The key is a list, such as {@code diagnosis}. The value
     * is the field of {@code Claim.item} that holds sequence numbers from that list, such as {@code diagnosisSequence}.
     */
    private static final Map<String, String> SEQUENCES = Map.of(
            "diagnosis", "diagnosisSequence",
            "procedure", "procedureSequence",
            "supportingInfo", "informationSequence");

    private BilledEncounterResolver() {}

    /**
     * Returns the Encounter under which a claim bills the referenced treatment or diagnosis. This is the Encounter of
     * the matching claim item, or else the claim's first Encounter. Returns empty if the reference is inside {@code
     * Claim.item}, where it already names an Encounter.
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
