package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhirapi.BinaryLookup.Binary;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.WriteGate;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.entry.FileDeletionCandidateTable;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.util.List;
import java.util.Optional;

/**
 * Stores the Binaries that clients upload. An uploaded Binary belongs to no card at first. It becomes part of a card
 * when a resource on that card references it in an attachment's {@code url}.
 */
record BinaryUploadService(LocalMember self, StoreExecutor store, AttachmentFileService files) {

    /** Returns the reason why this service accepts no files, or empty if it accepts them. */
    Optional<Problem> unavailableReason() {
        return files.hasStorage()
                ? Optional.empty()
                : Optional.of(Problem.of(
                        501,
                        "attachments-not-kept",
                        "Attachment storage not configured",
                        "This service has no attachment storage; its operator must set"
                                + " 'store.attachments'. Until then, a resource is limited to about 500 kB."));
    }

    /** Fails if the caller is not allowed to upload Binaries, or if this service does not currently accept files. */
    void require(Caller caller) {
        if (caller.access(SmartScopeOperation.CREATE, BinaryLookup.TYPE) == FhirPermissionExtent.NONE) {
            throw Problems.forbidden("The token has no scope to write this resource type.");
        }
        WriteGate.require(self, self.epoch());
        unavailableReason().ifPresent(problem -> {
            throw problem.exception();
        });
    }

    /** Stores the body of an HTTP request as a Binary. The body's stream must be paused. */
    Future<Binary> upload(Caller caller, String contentType, ReadStream<Buffer> bytes) {
        return files.store(bytes).compose(stored -> describe(caller, stored, contentType));
    }

    /**
     * Stores the data of a Binary resource.
     *
     * @param request identifies the request; it must be the same for every retry
     */
    Future<Binary> upload(Caller caller, JsonNode resource, String request) {
        return store.compute(() -> InlineAttachmentFinder.decode(
                                resource.path("data").asText())
                        .orElseThrow(() -> Problems.malformed("Binary.data is required and must be base64-encoded.")))
                .compose(bytes -> files.store(bytes, request))
                .compose(stored ->
                        describe(caller, stored, resource.path("contentType").asText()));
    }

    private Future<Binary> describe(Caller caller, AttachmentReference stored, String declaredType) {
        String contentType = BinaryLookup.contentType(declaredType);
        return store.write(session -> {
            new FileDeletionCandidateTable(session)
                    .setUpload(new FileDeletionCandidateTable.Upload(stored, contentType, caller.subject()));
            return new Binary(stored, contentType, List.of());
        });
    }

    /** Returns a Binary as a FHIR resource, without its data. */
    static ObjectNode resource(Binary binary) {
        ObjectNode resource = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", BinaryLookup.TYPE)
                .put("id", binary.attachment().file().hex());
        return resource.put("contentType", binary.contentType());
    }

    /** Returns the Bundle response entry for a created Binary. */
    static ObjectNode created(Binary binary, String baseUrl) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode().put("fullUrl", baseUrl + "/" + binary.path());
        entry.set("resource", resource(binary));
        entry.putObject("response")
                .put("status", "201 Created")
                .put("location", baseUrl + "/" + binary.path())
                .put("etag", AttachmentResponseWriter.etag(binary));
        return entry;
    }
}
