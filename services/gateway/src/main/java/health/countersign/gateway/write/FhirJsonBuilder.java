package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds JSON that follows FHIR's rule that strings, arrays and objects are never empty. */
public final class FhirJsonBuilder {
    private FhirJsonBuilder() {}

    /**
     * Builds an object from alternating names and values. A value is a string, a node, or a list or optional of these.
     * Empty values are omitted.
     */
    public static ObjectNode object(Object... namesAndValues) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i + 1 < namesAndValues.length; i += 2) {
            JsonNode value = node(namesAndValues[i + 1]);
            if (!isEmpty(value)) {
                object.set((String) namesAndValues[i], value);
            }
        }
        return object;
    }

    public static JsonNode node(Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(FhirJsonBuilder::node).orElse(MissingNode.getInstance());
        }
        if (value instanceof List<?> list) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(list.stream()
                            .map(FhirJsonBuilder::node)
                            .filter(item -> !isEmpty(item))
                            .toList());
        }
        return value instanceof String text ? TextNode.valueOf(text) : (JsonNode) value;
    }

    public static boolean isEmpty(JsonNode node) {
        return node.isMissingNode()
                || (node.isContainerNode() ? node.isEmpty() : node.asText().isBlank());
    }

    /**
     * Sets the element at a dot-separated path. An empty value removes the element and any parents that become empty.
     */
    public static void set(ObjectNode parent, String path, JsonNode value) {
        int dot = path.indexOf('.');
        String name = dot < 0 ? path : path.substring(0, dot);
        JsonNode child = value.deepCopy();
        if (dot >= 0) {
            child = parent.withObjectProperty(name);
            set((ObjectNode) child, path.substring(dot + 1), value);
        }
        if (isEmpty(child)) {
            parent.remove(name);
        } else {
            parent.set(name, child);
        }
    }

    public static JsonNode get(JsonNode parent, String path) {
        return parent.at("/" + path.replace('.', '/'));
    }

    /**
     * Replaces the matching items of an array with the given items. The new items go to the position of the first
     * match, or to the end if nothing matches. Duplicates are removed.
     */
    public static void replace(
            ObjectNode parent, String path, Predicate<JsonNode> replaced, List<? extends JsonNode> items) {
        List<JsonNode> old = get(parent, path).valueStream().toList();
        List<JsonNode> all =
                new ArrayList<>(old.stream().takeWhile(replaced.negate()).toList());
        all.addAll(items);
        all.addAll(old.stream()
                .dropWhile(replaced.negate())
                .filter(replaced.negate())
                .toList());
        set(parent, path, node(all.stream().distinct().toList()));
    }

    public static ObjectNode concept(String system, String code) {
        return object("coding", List.of(object("system", system, "code", code)));
    }

    /** Returns one Annotation for each text. */
    public static List<ObjectNode> annotations(List<String> texts) {
        return texts.stream().map(text -> object("text", text)).toList();
    }

    /** Returns a value for an element of a complex type that FHIR requires, but that the message does not provide. */
    public static ObjectNode unknown() {
        return object(
                "extension",
                List.of(object(
                        "url", "http://hl7.org/fhir/StructureDefinition/data-absent-reason", "valueCode", "unknown")));
    }

    public static String joined(String separator, String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty()).collect(Collectors.joining(separator));
    }
}
