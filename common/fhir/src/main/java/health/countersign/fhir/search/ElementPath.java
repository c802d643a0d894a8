package health.countersign.fhir.search;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Where a search parameter looks in a resource: field names joined by dots, lists are walked through.
 * {@code value:Quantity} is one type of a choice, {@code value} alone is all of them; {@code actor?Patient} keeps
 * references to that type, and {@code telecom?phone} contact points of that system.
 * {@code extension(URL)} is the extension with that address.
 */
final class ElementPath {
    private static final Pattern STEP = Pattern.compile("([^.(]+)(?:\\(([^)]+)\\))?");

    private final List<Step> steps;
    private final String filter;

    /** @param url of the extension that is meant; null for other fields */
    private record Step(String field, String url) {}

    private ElementPath(List<Step> steps, String filter) {
        this.steps = steps;
        this.filter = filter;
    }

    static ElementPath of(String text) {
        String[] parts = text.split("\\?", 2);
        List<Step> steps = STEP.matcher(parts[0])
                .results()
                .map(step -> new Step(typed(step.group(1)), step.group(2)))
                .toList();
        return new ElementPath(steps, parts.length > 1 ? parts[1] : "");
    }

    /** A choice of one type has its type in the name of the field: {@code value:dateTime} is valueDateTime. */
    private static String typed(String field) {
        int end = field.indexOf(':');
        return end < 0
                ? field
                : field.substring(0, end) + Character.toUpperCase(field.charAt(end + 1)) + field.substring(end + 2);
    }

    Stream<JsonNode> in(JsonNode resource) {
        Stream<JsonNode> found = Stream.of(resource);
        for (Step step : steps) {
            found = found.flatMap(node -> field(node, step.field()));
            if (step.url() != null) {
                found = found.filter(node -> step.url().equals(node.path("url").textValue()));
            }
        }
        return filter.isEmpty() ? found : found.filter(this::isKept);
    }

    private static Stream<JsonNode> field(JsonNode node, String field) {
        JsonNode value = node.get(field);
        return value == null ? choices(node, field) : each(value);
    }

    private static Stream<JsonNode> each(JsonNode value) {
        return value.isArray() ? StreamSupport.stream(value.spliterator(), false) : Stream.of(value);
    }

    private static Stream<JsonNode> choices(JsonNode node, String field) {
        return node.properties().stream()
                .filter(each -> isChoice(each.getKey(), field))
                .flatMap(each -> each(each.getValue()));
    }

    private static boolean isChoice(String name, String field) {
        return name.length() > field.length()
                && name.startsWith(field)
                && Character.isUpperCase(name.charAt(field.length()));
    }

    private boolean isKept(JsonNode node) {
        String reference = node.path("reference").asText("");
        return Character.isLowerCase(filter.charAt(0))
                ? node.path("system").asText("").equals(filter)
                : reference.isEmpty()
                        || reference.startsWith("urn:")
                        || reference.startsWith(filter + "/")
                        || reference.startsWith(filter + "?")
                        || reference.contains("/" + filter + "/");
    }
}
