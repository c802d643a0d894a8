package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Digest;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.gateway.delivery.FhirServer;
import io.vertx.core.buffer.Buffer;
import java.util.Base64;
import java.util.Optional;

/**
 * The bytes of a received message, in any format, that are stored on one patient's card as a Media resource.
 *
 * @param label the confidentiality code, R or V, that the message itself asks for
 * @param excerpt whether the parts about other patients were removed
 */
public record OriginalMessage(
        String title, String contentType, Buffer content, Optional<String> label, boolean excerpt) {
    static final String TYPE = "Media";

    /** The status of a Media resource that does not have the message's bytes yet. */
    static final String PREPARATION = "preparation";

    /** Returns the Media resource without the bytes. The same bytes always get the same id for a patient. */
    public ObjectNode placeholder(String organization, String patient) {
        String key = organization + " " + Digest.of(content.getBytes()).hex();
        ObjectNode media = FhirServer.JSON
                .createObjectNode()
                .put("resourceType", TYPE)
                .put("id", UpdateBundleBuilder.id(patient, TYPE, key))
                .put("status", PREPARATION);
        media.set(
                "type",
                excerpt
                        ? OriginalLinks.kind("message-excerpt", "Excerpt of the original message")
                        : OriginalLinks.kind("message", "Original message"));
        media.putObject("subject").put("reference", "Patient/" + patient);
        media.putObject("content")
                .put("contentType", contentType)
                .put("title", title)
                .put("size", content.length());
        return media;
    }

    /** Returns a copy of a placeholder with the message's bytes. */
    public ObjectNode complete(ObjectNode placeholder) {
        ObjectNode media = placeholder.deepCopy().put("status", "completed");
        media.withObjectProperty("content").put("data", Base64.getEncoder().encodeToString(content.getBytes()));
        return media;
    }
}
