package health.countersign.clinical.cds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A validated call of a hook. It has no {@code fhirServer} or {@code fhirAuthorization}, because the service never
 * calls back.
 *
 * @param user the clinician, such as {@code Practitioner/123}
 * @param patient the prefetched Patient, without the id and the links, which have a meaning only in the client
 * @param orders the draft orders that can get a warning, in FHIR R4. The selected orders come last.
 * @param firstSelected the index of the first order whose warnings the client wants
 * @param resources the resources of the request, by relative reference and by full URL
 */
record HookRequest(
        Hook hook,
        String user,
        JsonNode patient,
        List<ObjectNode> orders,
        int firstSelected,
        Map<String, JsonNode> resources) {
    boolean hasSelectedOrders() {
        return firstSelected < orders.size();
    }

    /** Returns the resource of the request to which a reference points. */
    Optional<JsonNode> resolve(String reference) {
        return Optional.ofNullable(resources.get(reference))
                .or(() -> Optional.ofNullable(resources.get(relative(reference))));
    }

    /** Returns the relative reference to a resource. */
    static String nameOf(JsonNode resource) {
        return resource.path("resourceType").asText() + "/"
                + resource.path("id").asText();
    }

    /** Reduces a reference to {@code Type/id}, without a base URL and a version. */
    static String relative(String reference) {
        int history = reference.indexOf("/_history/");
        String current = history < 0 ? reference : reference.substring(0, history);
        return current.substring(current.lastIndexOf('/', current.lastIndexOf('/') - 1) + 1);
    }
}
