package health.countersign.member.citation;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the Encounter that belongs to a treatment or diagnosis in a claim. The billing organization names this
 * Encounter when it requests proof of the treatment or diagnosis. The organization that supplies the proof then records
 * the Encounter in its audit log.
 */
final class ClaimedCareEncounterResolver {
    /**
     * Maps the name of a list in a Claim to the {@code Claim.item} field that refers to elements of that list. For
     * example, an item refers to an element of the list {@code diagnosis} through its field {@code diagnosisSequence}.
     */
    private static final Map<String, String> SEQUENCES = Map.of(
            "diagnosis", "diagnosisSequence",
            "procedure", "procedureSequence",
            "supportingInfo", "informationSequence");

    private ClaimedCareEncounterResolver() {}

    /**
     * Returns the Encounters to which a treatment or diagnosis in a claim may belong. The Encounters of the items that
     * list the treatment or diagnosis come first, followed by the claim's other Encounters.
     *
     * @param care the claim's reference to the treatment or diagnosis
     * @return the Encounters; empty if {@code care} is itself an Encounter reference in {@code Claim.item}
     */
    static List<FhirReference> of(JsonNode claim, FoundReference care) {
        String[] path = care.pointer().split("/", -1);
        if (path[1].equals("item")) {
            return List.of();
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
                .filter(CitationQuery::isVisit)
                .distinct()
                .toList();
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
