package health.countersign.fhir.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** The extensions and codes that connect an entry with the message or document from which it was imported. */
public final class OriginalLinks {
    /** The extension with which an entry refers to the resource that holds its original. */
    public static final String SOURCE_DOCUMENT = "https://countersign.health/source-document";

    /** The extension with which an original message refers to an entry that must not refer to that message. */
    public static final String DERIVED_ENTRY = "https://countersign.health/derived-entry";

    /** The code system of the kinds of originals. */
    public static final String KINDS = "https://countersign.health/originals";

    /** The prefix of the identifier systems that a gateway uses for C-CDA documents. */
    public static final String CDA_NAMESPACE = "https://countersign.health/cda/";

    private OriginalLinks() {}

    /** Returns the CodeableConcept that marks a resource as an original of the given kind. */
    public static ObjectNode kind(String code, String text) {
        ObjectNode concept = JsonNodeFactory.instance.objectNode();
        concept.putArray("coding").addObject().put("system", KINDS).put("code", code);
        return concept.put("text", text);
    }

    /** Returns an extension whose value is a reference, such as {@code Media/17}. */
    public static ObjectNode link(String url, String reference) {
        ObjectNode extension = JsonNodeFactory.instance.objectNode().put("url", url);
        extension.putObject("valueReference").put("reference", reference);
        return extension;
    }

    /** Returns whether a resource holds the received bytes of a message, a C-CDA document or a FHIR document. */
    public static boolean isOriginal(JsonNode resource) {
        return isMessage(resource)
                || (resource.path("resourceType").asText().equals("DocumentReference")
                        && (resource.at("/category/0/coding/0/system").asText().equals(KINDS)
                                || resource.at("/identifier/0/system").asText().startsWith(CDA_NAMESPACE)));
    }

    /** Returns whether a resource holds a raw message. Lists for clinicians omit such resources. */
    public static boolean isMessage(JsonNode resource) {
        return resource.path("resourceType").asText().equals("Media")
                && resource.at("/type/coding/0/system").asText().equals(KINDS);
    }
}
