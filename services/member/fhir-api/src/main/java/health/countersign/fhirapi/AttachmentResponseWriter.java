package health.countersign.fhirapi;

import health.countersign.fhirapi.BinaryLookup.Binary;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.member.api.AttachmentInliningResponseWriter;
import health.countersign.member.api.StreamedResponse;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.ApiResponse;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.AttachmentReference.AttachmentField;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Streams HTTP responses that include attachment files, chunk by chunk. If a file turns out to be damaged while it is
 * being sent, the connection is closed.
 */
record AttachmentResponseWriter(AttachmentFileService files) {
    /**
     * Sends a JSON response with its attachments restored. Each reference to a stored file is replaced by the
     * attachment as the client originally sent it.
     */
    Future<Void> send(RoutingContext context, ApiResponse response) {
        byte[] json = response.body().getBytes();
        List<AttachmentField> all = AttachmentReference.findAll(json);
        if (all.isEmpty()) {
            return FhirResponseBuilder.send(context, response);
        }
        return replaceable(all, json).compose(replaced -> inliner().send(context, response, all, replaced));
    }

    /** Writes a part of a streamed response with its attachments restored. Completes when the part has been sent. */
    Future<Void> write(StreamedResponse output, byte[] json) {
        return replaceable(AttachmentReference.findAll(json), json)
                .compose(replaced -> inliner().write(output, Buffer.buffer(json), replaced))
                .compose(v -> output.write(new byte[0]));
    }

    private AttachmentInliningResponseWriter inliner() {
        return new AttachmentInliningResponseWriter(files, /* keepsReferences= */ false);
    }

    private Future<List<AttachmentField>> replaceable(List<AttachmentField> all, byte[] json) {
        List<AttachmentField> toReplace = new ArrayList<>();
        return SequentialFutures.each(
                        all,
                        attachmentField -> isReplaced(attachmentField, json)
                                .map(replaced -> replaced && toReplace.add(attachmentField)))
                .map(toReplace);
    }

    private Future<Boolean> isReplaced(AttachmentField attachmentField, byte[] json) {
        return attachmentField.inline()
                ? files.has(attachmentField.attachment().file())
                : Future.succeededFuture(json[attachmentField.end()] == ',');
    }

    /** Sends a raw file, with headers that keep a browser from executing it. */
    Future<Void> send(RoutingContext context, Binary binary) {
        Map<String, String> headers = Map.of(
                "content-type",
                binary.contentType(),
                "content-length",
                String.valueOf(binary.attachment().size()),
                "content-disposition",
                "attachment",
                "content-security-policy",
                "sandbox",
                "etag",
                etag(binary));
        StreamedResponse output = new StreamedResponse(context, new ApiResponse(200, headers, Buffer.buffer()));
        return output.end(files.read(binary.attachment(), output::write));
    }

    /** Returns the ETag of a Binary. It is constant, because a Binary never changes. */
    static String etag(Binary binary) {
        return "W/\"" + binary.attachment().file() + "\"";
    }
}
