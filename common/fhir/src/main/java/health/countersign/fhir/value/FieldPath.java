package health.countersign.fhir.value;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A path of field names joined by dots, such as {@code context.encounter}. It selects every item of an array along the
 * way. A path can list alternatives, as in {@code performedPeriod|performedDateTime}. The first alternative that is
 * present in the resource is used.
 */
public record FieldPath(List<List<String>> alternatives) {
    private static final String EMPTY_PATH = "-";
    private static final Map<String, FieldPath> PARSED = new ConcurrentHashMap<>();

    /** Parses a dotted field path and caches the result. The special path {@code -} matches nothing. */
    public static FieldPath of(String text) {
        return PARSED.computeIfAbsent(text, FieldPath::parse);
    }

    private static FieldPath parse(String text) {
        if (text.equals(EMPTY_PATH)) {
            return new FieldPath(List.of());
        }
        return new FieldPath(Stream.of(text.split("\\|", -1))
                .map(alternative -> List.of(alternative.split("\\.", -1)))
                .toList());
    }

    /**
     * Returns the nodes that this path selects in the resource, each with its JSON pointer. If the path has
     * alternatives, only the first one that selects anything is used.
     */
    public Stream<LocatedNode> locate(JsonNode resource) {
        return select(resource).stream();
    }

    public Stream<JsonNode> all(JsonNode resource) {
        return locate(resource).map(LocatedNode::node);
    }

    /** Returns the nodes that any of the alternatives selects. */
    public Stream<JsonNode> union(JsonNode resource) {
        return alternatives.stream().flatMap(fields -> new FieldPath(List.of(fields)).all(resource));
    }

    public Optional<JsonNode> first(JsonNode resource) {
        List<LocatedNode> found = select(resource);
        return found.isEmpty() ? Optional.empty() : Optional.of(found.get(0).node());
    }

    private List<LocatedNode> select(JsonNode resource) {
        List<LocatedNode> found = new ArrayList<>();
        for (int i = 0; found.isEmpty() && i < alternatives.size(); i++) {
            descend(new LocatedNode("", resource), alternatives.get(i), 0, found);
        }
        return found;
    }

    /** Returns the contained resource with the given id. */
    public static Optional<JsonNode> contained(JsonNode resource, String id) {
        return each(resource.path("contained"))
                .filter(node -> node.path("id").asText("").equals(id))
                .findFirst();
    }

    /** Returns the elements of an array, or the node itself if it is not an array. */
    public static Stream<JsonNode> each(JsonNode node) {
        return node.isArray() ? node.valueStream() : Stream.of(node);
    }

    private static void descend(LocatedNode from, List<String> fields, int depth, List<LocatedNode> found) {
        if (depth == fields.size()) {
            found.add(from);
            return;
        }
        JsonNode child = from.node().get(fields.get(depth));
        if (child == null || child.isNull()) {
            return;
        }
        String at = from.pointer() + "/" + fields.get(depth);
        if (!child.isArray()) {
            descend(new LocatedNode(at, child), fields, depth + 1, found);
            return;
        }
        for (int i = 0; i < child.size(); i++) {
            descend(new LocatedNode(at + "/" + i, child.get(i)), fields, depth + 1, found);
        }
    }

    /** A node and the JSON pointer to it. */
    public record LocatedNode(String pointer, JsonNode node) {}
}
