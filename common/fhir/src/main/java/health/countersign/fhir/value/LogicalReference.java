package health.countersign.fhir.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives a FHIR logical reference, which names its target by identifier, from a literal one (R4, 2.3.0.3). */
public final class LogicalReference {
    private static final Pattern BY_IDENTIFIER = Pattern.compile("[A-Z][A-Za-z]+\\?identifier=([^&]+)");
    private static final String IDENTIFIER = "identifier";

    /** The identifier system for UUIDs. */
    private static final String UUIDS = "urn:ietf:rfc:4122";

    private LogicalReference() {}

    /** Returns the token in a conditional reference such as {@code Practitioner?identifier=system|value}. */
    public static Optional<String> searchedToken(String text) {
        Matcher matcher = BY_IDENTIFIER.matcher(text);
        return matcher.matches()
                ? Optional.of(FhirReference.urlDecode(matcher.group(1).replace("+", "%2B")))
                : Optional.empty();
    }

    /** Returns the Identifier that stands for a literal reference, or empty if none can be derived. */
    public static Optional<ObjectNode> identifier(String text) {
        FhirReference reference = FhirReference.of(text);
        Optional<String> token = reference.isLocal()
                ? Optional.of(reference.type().isEmpty() ? UUIDS + "|" + reference.id() : reference.id())
                : searchedToken(text);
        return token.map(LogicalReference::parseToken);
    }

    private static ObjectNode parseToken(String token) {
        ObjectNode identifier = JsonNodeFactory.instance.objectNode();
        int bar = token.indexOf('|');
        if (bar > 0) {
            identifier.put("system", token.substring(0, bar));
        }
        return identifier.put("value", token.substring(bar + 1));
    }

    /** Returns the fields that replace {@code reference} in a Reference. Fields that it already has are kept. */
    public static ObjectNode fieldsToAdd(JsonNode holder) {
        String text = holder.path("reference").asText();
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        if (!holder.has(IDENTIFIER)) {
            identifier(text).ifPresent(identifier -> fields.set(IDENTIFIER, identifier));
            if (fields.isEmpty() && !holder.has("display")) {
                fields.put("display", text);
            }
        }
        if (!holder.has("type")) {
            FhirReference.of(text).type().ifPresent(type -> fields.put("type", type));
        }
        return fields;
    }
}
