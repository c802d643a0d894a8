package health.countersign.member.submit;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Digest;
import health.countersign.fhir.JsonEditor;
import health.countersign.store.content.AttachmentReference;
import java.util.Base64;
import java.util.Optional;

/**
 * Normalizes the attachments of a resource that a client has read and now sends back. The API returns a large
 * attachment in two forms: inline in {@code data}, and as a file reference in {@code _data}. This class removes one of
 * the two, which must happen before the resource is signed as part of a change.
 */
final class RoundTripAttachmentNormalizer {
    private RoundTripAttachmentNormalizer() {}

    /**
     * Returns edits for attachments that have both inline {@code data} and a file reference. If the data equals the
     * file's content, the edit removes the data. Otherwise the client has changed the data, and the edit removes the
     * outdated file reference.
     */
    static JsonEditor edits(JsonNode resource) {
        JsonEditor edits = new JsonEditor();
        if (resource.findValue("_data") != null) {
            visit(resource, JsonPointer.empty(), edits);
        }
        return edits;
    }

    private static void visit(JsonNode node, JsonPointer at, JsonEditor edits) {
        if (node.path("data").isTextual()) {
            reference(node)
                    .ifPresent(file -> edits.remove(
                            at + (isContentOf(file, node.get("data").textValue()) ? "/data" : "/_data")));
        }
        node.properties().forEach(field -> visit(field.getValue(), at.appendProperty(field.getKey()), edits));
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            visit(node.get(i), at.appendIndex(i), edits);
        }
    }

    private static Optional<AttachmentReference> reference(JsonNode holder) {
        JsonNode extension = holder.at("/_data/extension/0");
        return extension.path("url").asText().equals(AttachmentReference.URL)
                ? AttachmentReference.of(extension.path("valueString").asText())
                : Optional.empty();
    }

    private static boolean isContentOf(AttachmentReference file, String base64) {
        try {
            return Digest.of(Base64.getDecoder().decode(base64)).equals(file.plain());
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }
}
