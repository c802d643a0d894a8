package health.countersign.app.submit;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.app.records.FileFormat;
import health.countersign.domain.Digest;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;

/**
 * A file that is filed unchanged on a patient's card, as the attachment of a DocumentReference.
 *
 * @param patient the id of the Patient
 * @param title the file name, without its folder
 * @param digest the hash of the content, by which the file is recognized if it is filed again
 */
public record PatientDocument(String patient, String title, FileFormat format, Buffer content, Digest digest) {
    /** The identifier system whose values are the hashes of filed documents. */
    static final String IDENTIFIER_SYSTEM = "https://countersign.health/file-digest";

    /** Creates a document, and computes the hash of its content. */
    public static PatientDocument of(String patient, String title, FileFormat format, byte[] content) {
        return new PatientDocument(patient, title, format, Buffer.buffer(content), Digest.of(content));
    }

    /**
     * Returns a batch Bundle that creates the DocumentReference. It contains no timestamp or random value, so a
     * repeated request joins the pending change of the first one.
     *
     * @param binaryUrl the URL of the uploaded content; if empty, the content is sent inline
     */
    JsonObject bundle(Optional<String> binaryUrl) {
        JsonObject attachment =
                JsonObject.of("contentType", format.mediaType(), "title", title, "size", content.length());
        binaryUrl.ifPresentOrElse(
                url -> attachment.put("url", url),
                () -> attachment.put("data", Base64.getEncoder().encodeToString(content.getBytes())));
        JsonObject resource = new JsonObject()
                .put("resourceType", "DocumentReference")
                .put("identifier", JsonArray.of(JsonObject.of("system", IDENTIFIER_SYSTEM, "value", digest.hex())))
                .put("status", "current")
                .put("type", JsonObject.of("text", format.description()))
                .put("subject", JsonObject.of("reference", "Patient/" + patient))
                .put("description", title)
                .put("content", JsonArray.of(JsonObject.of("attachment", attachment)));
        JsonObject entry = new JsonObject()
                .put("fullUrl", "urn:uuid:" + UUID.nameUUIDFromBytes((patient + " " + digest.hex()).getBytes(UTF_8)))
                .put("resource", resource)
                .put("request", JsonObject.of("method", "POST", "url", "DocumentReference"));
        return JsonObject.of("resourceType", "Bundle", "type", "batch", "entry", JsonArray.of(entry));
    }
}
