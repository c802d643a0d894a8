package health.countersign.app.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Splits a Provenance that has too many targets for one change. Synthea, for example, lists a patient's whole record in
 * one Provenance. A Provenance states the same about each of its targets, so the parts together mean the same.
 */
final class ProvenanceSplitter {
    /** The references of this many targets fit into one Kafka record. */
    static final int MAX_TARGETS = 22_000;

    private ProvenanceSplitter() {}

    /**
     * Returns the parts of a resource, or an empty list if it needs no splitting. A signed Provenance is never split,
     * because its signature covers all targets. The first part keeps the id, and the ids of the others are the same in
     * every import.
     */
    static List<ObjectNode> split(JsonNode resource) {
        JsonNode targets = resource.path("target");
        if (!resource.path("resourceType").asText().equals("Provenance")
                || !targets.isArray()
                || targets.size() <= MAX_TARGETS
                || resource.has("signature")) {
            return List.of();
        }
        List<ObjectNode> parts = new ArrayList<>();
        for (int from = 0; from < targets.size(); from += MAX_TARGETS) {
            ObjectNode part = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) resource);
            part.putArray("target")
                    .addAll(targets.valueStream().skip(from).limit(MAX_TARGETS).toList());
            if (from > 0) {
                String name = "%s %s %d".formatted(resource.path("id").asText(), targets.get(0), from);
                part.put(
                        "id",
                        UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                                .toString());
            }
            parts.add(part);
        }
        return List.copyOf(parts);
    }
}
