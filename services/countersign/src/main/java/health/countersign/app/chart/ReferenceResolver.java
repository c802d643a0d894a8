package health.countersign.app.chart;

import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the resource that a reference points to, on the referring card or in a provider directory. */
final class ReferenceResolver {
    private final Map<String, JsonNode> byCardAndName = new HashMap<>();
    private final Map<String, JsonNode> directory = new HashMap<>();

    /** Adds an entry. A later entry with the same name replaces it. */
    void add(String card, JsonNode entry) {
        String id = text(entry, "id");
        byCardAndName.put(card + " urn:uuid:" + id, entry.path("resource"));
        byCardAndName.put(card + " " + text(entry, "type") + "/" + id, entry.path("resource"));
    }

    /** Adds the directory entries that came with a response of the service. */
    void addDirectory(JsonNode response) {
        response.path("directory").forEach(entry -> directory.put(text(entry, "reference"), entry.path("resource")));
    }

    Optional<JsonNode> resolve(String card, JsonNode reference) {
        String address = text(reference, "reference").replaceFirst("^https?://.*/(?=[A-Z][A-Za-z]+/)", "");
        String name = FhirReference.of(address).text();
        return Optional.ofNullable(byCardAndName.getOrDefault(card + " " + name, directory.get(name)));
    }
}
