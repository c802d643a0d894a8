package health.countersign.fhir.value;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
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
        for (List<String> fields : alternatives) {
            List<LocatedNode> found = descend(new LocatedNode("", resource), fields);
            if (!found.isEmpty()) {
                return found.stream();
            }
        }
        return Stream.empty();
    }

    public Stream<JsonNode> all(JsonNode resource) {
        return locate(resource).map(LocatedNode::node);
    }

    public Optional<JsonNode> first(JsonNode resource) {
        return all(resource).findFirst();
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

    private static List<LocatedNode> descend(LocatedNode from, List<String> fields) {
        Stream<LocatedNode> nodes = Stream.of(from);
        for (String field : fields) {
            nodes = nodes.flatMap(parent -> parent.elements(field));
        }
        return nodes.toList();
    }

    /** A node and the JSON pointer to it. */
    public record LocatedNode(String pointer, JsonNode node) {
        private Stream<LocatedNode> elements(String field) {
            JsonNode child = node.path(field);
            String at = pointer + "/" + field;
            if (child.isMissingNode() || child.isNull()) {
                return Stream.empty();
            }
            if (!child.isArray()) {
                return Stream.of(new LocatedNode(at, child));
            }
            return IntStream.range(0, child.size()).mapToObj(i -> new LocatedNode(at + "/" + i, child.get(i)));
        }
    }
}
