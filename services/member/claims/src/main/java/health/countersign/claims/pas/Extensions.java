package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.FhirJson;
import java.util.stream.Stream;

/** Reads and adds the extensions of a FHIR element. */
final class Extensions {
    /** The common start of the URLs of the PAS profiles and extensions. */
    static final String PAS_BASE = "http://hl7.org/fhir/us/davinci-pas/StructureDefinition/";

    private Extensions() {}

    /** Returns the URL of the PAS extension with a name such as {@code reviewAction}. */
    static String pas(String name) {
        return PAS_BASE + "extension-" + name;
    }

    static Stream<JsonNode> all(JsonNode element, String url) {
        return element.path("extension")
                .valueStream()
                .filter(each -> each.path("url").asText().equals(url));
    }

    static String text(JsonNode element, String url) {
        return FhirJson.extension(element, url).path("valueString").asText();
    }

    static ObjectNode add(ObjectNode element, String url) {
        return element.withArrayProperty("extension").addObject().put("url", url);
    }
}
