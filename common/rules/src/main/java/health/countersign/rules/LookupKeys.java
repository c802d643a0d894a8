package health.countersign.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.Identifier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Derives the keys by which a review rule finds the entries that may be related to another entry. A rule that instead
 * compared each new claim with all claims of the card would take quadratic time. A shared key does not prove a
 * relation, so the rule must still check each entry that it finds.
 */
public final class LookupKeys {
    private LookupKeys() {}

    /**
     * Returns all keys of a resource: its id, the target id of each reference, the value of each identifier at any
     * depth, and {@link #ofContent}.
     */
    static Set<String> of(JsonNode resource) {
        Set<String> keys = new HashSet<>(List.of(resource.path("id").asText(""), ofContent(resource)));
        collect(resource, keys);
        return keys;
    }

    private static void collect(JsonNode node, Set<String> keys) {
        if (node.has("reference")) {
            keys.add(FhirReference.of(node.path("reference").asText("")).id());
        }
        if (node.has("identifier")) {
            keys.addAll(ofIdentifiers(node));
        }
        node.forEach(child -> collect(child, keys));
    }

    /** Returns the keys of the {@code identifier} element of a resource or a reference. */
    public static Set<String> ofIdentifiers(JsonNode holder) {
        return Identifier.at(holder, "identifier").stream()
                .map(Identifier::value)
                .collect(Collectors.toSet());
    }

    /** Returns the key that two resources share if their {@link #content} is equal. */
    public static String ofContent(JsonNode resource) {
        return "content " + content(resource).hashCode();
    }

    /** Returns a shallow copy of a resource without its id, meta and narrative. */
    public static JsonNode content(JsonNode resource) {
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        resource.forEachEntry(copy::set);
        return copy.without(List.of("id", "meta", "text"));
    }
}
