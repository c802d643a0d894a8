package health.countersign.fhir.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ContainerNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A reference and its location in a resource.
 *
 * @param pointer JSON pointer to the object that holds the reference
 */
public record FoundReference(String pointer, FhirReference reference) {
    /** Returns every reference in a resource, in document order. References in contained resources are included. */
    public static Stream<FoundReference> in(JsonNode resource) {
        List<FoundReference> found = new ArrayList<>();
        collect(resource, new ArrayList<>(), found);
        return found.stream();
    }

    /** Returns the references at a path of field names, such as {@code item.encounter}. Arrays are traversed. */
    public static Stream<FoundReference> at(JsonNode resource, String path) {
        return FieldPath.of(path).locate(resource).flatMap(node -> referenceOf(node.pointer(), node.node()));
    }

    /**
     * Adds the references in and below a node. Few nodes hold one, so the pointer is built only for these nodes.
     *
     * @param path the field names and array indexes that lead to the node
     */
    private static void collect(JsonNode node, List<Object> path, List<FoundReference> found) {
        if (node instanceof ObjectNode object) {
            if (object.get("reference") instanceof TextNode text) {
                found.add(new FoundReference(pointer(path), FhirReference.of(text.textValue())));
            }
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                collectChild(field.getKey(), field.getValue(), path, found);
            }
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                collectChild(i, array.get(i), path, found);
            }
        }
    }

    private static void collectChild(Object step, JsonNode child, List<Object> path, List<FoundReference> found) {
        if (child instanceof ContainerNode) {
            path.add(step);
            collect(child, path, found);
            path.remove(path.size() - 1);
        }
    }

    private static String pointer(List<Object> path) {
        StringBuilder pointer = new StringBuilder();
        for (Object step : path) {
            pointer.append('/').append(escape(step.toString()));
        }
        return pointer.toString();
    }

    private static Stream<FoundReference> referenceOf(String pointer, JsonNode node) {
        JsonNode text = node.path("reference");
        return text.isTextual()
                ? Stream.of(new FoundReference(pointer, FhirReference.of(text.textValue())))
                : Stream.empty();
    }

    private static String escape(String field) {
        return field.replace("~", "~0").replace("/", "~1");
    }
}
