package health.countersign.fhirapi;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Digest;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhirapi.BinaryLookup.Binary;
import health.countersign.store.content.AttachmentReference;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds each attachment {@code url} that points to a Binary on this server, and adds a FHIR extension that describes
 * the Binary's stored file. Other organizations need this extension to fetch and decrypt the file.
 *
 * @param bundled the Binaries that were sent in the same Bundle as the resource, by {@code fullUrl} or by their id in
 *     the Bundle
 * @param lookup looks up a stored Binary; if it finds none, the attachment is left unchanged
 */
record StoredFileExtensionWriter(
        String baseUrl, Map<String, Binary> bundled, Function<Digest, Optional<Binary>> lookup) {

    JsonEditor edits(JsonNode resource) {
        JsonEditor edits = new JsonEditor();
        visit(resource, JsonPointer.empty(), edits);
        return edits;
    }

    private void visit(JsonNode node, JsonPointer at, JsonEditor edits) {
        if (node.path("url").isTextual() && !node.has("_url")) {
            find(node.get("url").textValue()).ifPresent(binary -> link(node, at.toString(), binary, edits));
        }
        if (node.has("data") && node.at("/_data/extension/0/url").asText().equals(AttachmentReference.URL)) {
            edits.remove(at + "/_data"); // the client sent new inline data, so drop the reference to the old file
        }
        node.properties().forEach(field -> visit(field.getValue(), at.appendProperty(field.getKey()), edits));
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            visit(node.get(i), at.appendIndex(i), edits);
        }
    }

    private Optional<Binary> find(String url) {
        String[] path = (url.startsWith(baseUrl + "/") ? url.substring(baseUrl.length() + 1) : url).split("/", 3);
        return Optional.ofNullable(bundled.get(url))
                .or(() -> path.length > 1 && path[0].equals(BinaryLookup.TYPE)
                        ? AttachmentExtractor.file(path[1]).flatMap(lookup)
                        : Optional.empty());
    }

    private static void link(JsonNode holder, String at, Binary binary, JsonEditor edits) {
        String field = binary.attachment().field("url");
        edits.replace(at + "/url", binary.path()).addJson(at, "_url", field.substring(field.indexOf('{')));
        if (!holder.has("contentType")) {
            edits.add(at, "contentType", binary.contentType());
        }
    }
}
