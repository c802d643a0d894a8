package health.countersign.fhir.value;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.BiPredicate;

/** A FHIR Identifier, such as that of a person, a claim or a payment. The value is unique only within its system. */
public record Identifier(String system, String value) {
    /** Returns the identifiers at a path of field names, omitting those without a value. */
    public static List<Identifier> at(JsonNode resource, String path) {
        return FieldPath.of(path)
                .all(resource)
                .map(node -> new Identifier(
                        node.path("system").asText(""), node.path("value").asText("")))
                .filter(identifier -> !identifier.value.isEmpty())
                .toList();
    }

    /** Parses a search token: {@code system|value}, or a bare value that matches any system. */
    public static Identifier ofSearch(String text) {
        int bar = text.indexOf('|');
        return new Identifier(text.substring(0, Math.max(0, bar)), text.substring(bar + 1));
    }

    /** Returns whether the values are equal and the systems do not conflict. A missing system matches any system. */
    public boolean matches(Identifier other) {
        return value.equals(other.value) && (system.equals(other.system) || system.isEmpty() || other.system.isEmpty());
    }

    /** Returns whether both identifiers have the same value and the same non-empty system. */
    public boolean matchesExactly(Identifier other) {
        return !system.isEmpty() && equals(other);
    }

    /** Returns whether both identifiers have the same non-empty system but different values. */
    public boolean contradicts(Identifier other) {
        return !system.isEmpty() && system.equals(other.system) && !value.equals(other.value);
    }

    /** Returns whether any identifier of one resource and any identifier of the other satisfy the relation. */
    public static boolean anyMatch(JsonNode one, JsonNode other, BiPredicate<Identifier, Identifier> relation) {
        List<Identifier> others = at(other, "identifier");
        return at(one, "identifier").stream()
                .anyMatch(identifier -> others.stream().anyMatch(theirs -> relation.test(identifier, theirs)));
    }
}
