package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.identity.PlaceholderDetector;
import java.util.List;
import java.util.Set;

/** Compares and classifies FHIR identifiers. */
public final class Identifiers {
    /**
     * The identifier types (HL7 table 0203) that identify exactly one patient within an organization. Other types, such
     * as a family number, may be shared by several patients.
     */
    private static final Set<String> OWN_TYPES = Set.of("", "MR", "PI", "PT", "PN", "MRN", "MRT");

    private Identifiers() {}

    public static boolean isPlaceholder(JsonNode identifier) {
        return PlaceholderDetector.isPlaceholderIdentifier(
                identifier.path("system").asText(), identifier.path("value").asText());
    }

    public static boolean isOwn(JsonNode identifier) {
        return isOwnType(type(identifier));
    }

    /** Returns whether a type code of HL7 table 0203 identifies exactly one patient within an organization. */
    public static boolean isOwnType(String type) {
        return OWN_TYPES.contains(type);
    }

    /**
     * Returns whether two FHIR identifiers match. Their values must be equal. If both have a system, the systems must
     * be equal too. If a system is missing, the types are compared instead, and a missing type matches any type.
     */
    public static boolean same(JsonNode one, JsonNode other) {
        if (!one.path("value").asText().equals(other.path("value").asText())) {
            return false;
        }
        if (one.has("system") && other.has("system")) {
            return one.get("system").equals(other.get("system"));
        }
        return type(one).isEmpty() || type(other).isEmpty() || type(one).equals(type(other));
    }

    /** Adds the identifiers that the resource does not have yet. */
    public static void add(ObjectNode resource, List<ObjectNode> numbers) {
        numbers.stream()
                .filter(number ->
                        resource.path("identifier").valueStream().noneMatch(existing -> same(existing, number)))
                .forEach(number -> resource.withArrayProperty("identifier").add(number.deepCopy()));
    }

    private static String type(JsonNode identifier) {
        return identifier.at("/type/coding/0/code").asText();
    }
}
