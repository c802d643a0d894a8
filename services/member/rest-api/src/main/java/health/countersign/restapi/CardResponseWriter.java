package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import health.countersign.member.api.AttachmentInliningResponseWriter;
import health.countersign.member.api.StreamedResponse;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.report.CardDocument;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.Problems;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.AttachmentReference.AttachmentField;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Sends a card or its history as an HTTP response. A document with several parts is streamed: each part is read only
 * after the client has accepted the one before, so a slow client holds neither a thread nor a database connection.
 */
record CardResponseWriter(AttachmentFileService files) {
    /** The representation of large attachments, whose data is stored in separate files. */
    enum Attachments {
        /**
         * The content is in {@code data}, as it was sent. It stands next to the signed file reference in {@code _data},
         * with which a correction keeps the stored file.
         */
        INLINE,

        /** The entries are exactly as their authors signed them, so they have only the file reference. */
        SIGNED;

        /**
         * Returns the value of the query parameter {@code attachments}.
         *
         * @throws health.countersign.platform.http.ProblemException with status 400 if the parameter is invalid
         */
        static Attachments requestedBy(RoutingContext context) {
            return switch (context.request().getParam("attachments", "inline")) {
                case "inline" -> INLINE;
                case "signed" -> SIGNED;
                default -> throw Problems.malformed("The parameter 'attachments' must be 'inline' or 'signed'.");
            };
        }

        /** Prepares a part of a document for sending. Scans the whole part, so call it on a worker thread. */
        Part part(byte[] json) {
            List<AttachmentField> all = this == INLINE ? AttachmentReference.findAll(json) : List.of();
            return new Part(
                    Buffer.buffer(json),
                    all.stream().filter(AttachmentField::inline).toList());
        }
    }

    /** A part of a document, with the file references whose data belongs inline. */
    record Part(Buffer json, List<AttachmentField> references) {}

    /**
     * Sends a document. If a later part fails, the connection is closed, so the client never receives complete JSON.
     *
     * @param next reads the document's next part
     */
    Future<Void> send(RoutingContext context, CardDocument document, Part first, Supplier<Future<Part>> next) {
        if (!document.hasNext()) {
            return available(document, first).compose(restored -> sendWhole(context, document, first, restored));
        }
        StreamedResponse output = new StreamedResponse(context, ApiResponse.json(200, Buffer.buffer()));
        Future<Void> sent = write(output, document, first)
                .compose(v -> SequentialFutures.repeat(() -> next.get()
                        .compose(part -> write(output, document, part))
                        .map(written -> document.hasNext())))
                .onSuccess(v -> output.add(Buffer.buffer(document.end())));
        return output.end(sent);
    }

    private Future<Void> sendWhole(
            RoutingContext context, CardDocument document, Part only, List<AttachmentField> restored) {
        ApiResponse response = ApiResponse.json(200, only.json().appendBytes(document.end()));
        return only.references().isEmpty()
                ? response.send(context)
                : inliner().send(context, response, only.references(), restored);
    }

    private Future<Void> write(StreamedResponse output, CardDocument document, Part part) {
        return available(document, part)
                .compose(restored -> inliner().write(output, part.json(), restored))
                .compose(v -> output.write(new byte[0]));
    }

    private AttachmentInliningResponseWriter inliner() {
        return new AttachmentInliningResponseWriter(files, /* keepsReferences= */ true);
    }

    /**
     * Returns the references of a part whose files are available. If any is not, adds {@code attachment-missing} to the
     * document's flags, which tells clients that the card is incomplete. A failure of the file store counts as a
     * missing file, so that the rest of the card (allergies, for example) can still be sent.
     */
    private Future<List<AttachmentField>> available(CardDocument document, Part part) {
        List<AttachmentField> all = part.references();
        return SequentialFutures.map(
                        all, field -> files.has(field.attachment().file()).otherwise(false))
                .map(isAvailable -> {
                    ArrayNode flags = document.flags();
                    if (isAvailable.contains(false)
                            && !flags.findValuesAsText("code").contains("attachment-missing")) {
                        flags.addObject().put("code", "attachment-missing");
                    }
                    return IntStream.range(0, all.size())
                            .filter(isAvailable::get)
                            .mapToObj(all::get)
                            .toList();
                });
    }
}
