package health.countersign.member.api;

import health.countersign.domain.Digest;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.ApiResponse;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.AttachmentReference.AttachmentField;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Streams a JSON response with its attachments inline. The content of each attachment file is put back into the {@code
 * data} field from which it was extracted. Only one chunk of one file is in memory at a time. If a file turns out to be
 * damaged, the connection is closed.
 *
 * @param keepsReferences whether the file reference in {@code _data} is kept next to the restored {@code data}
 */
public record AttachmentInliningResponseWriter(AttachmentFileService files, boolean keepsReferences) {
    private static final String MISSING =
            "199 - \"Attachment data is missing because this service has not fetched the file yet\"";
    private static final String LOST = "199 - \"Attachment data is missing because the file is lost\"";

    /**
     * Sends the response, and puts the data of its attachment files back inline. Adds a {@code Warning} header if some
     * data cannot be inlined.
     *
     * @param all every reference to an attachment file in the response body, in order
     * @param replaced the file references to rewrite. A reference in the JSON field {@code _data} is replaced by the
     *     file's content, as inline {@code data}. A reference in the field {@code _url} is removed.
     */
    public Future<Void> send(
            RoutingContext context, ApiResponse response, List<AttachmentField> all, List<AttachmentField> replaced) {
        Set<AttachmentField> inlined = Set.copyOf(replaced);
        List<Digest> missing = all.stream()
                .filter(field -> field.inline() && !inlined.contains(field))
                .map(field -> field.attachment().file())
                .toList();
        return SequentialFutures.map(missing, files::isLost).compose(lost -> {
            String warning = lost.contains(false) ? MISSING : LOST;
            StreamedResponse output =
                    new StreamedResponse(context, missing.isEmpty() ? response : response.with("warning", warning));
            return output.end(write(output, response.body(), replaced));
        });
    }

    /**
     * Adds JSON to a response, and rewrites the given file references in it. The text after the last reference stays
     * buffered until the response's next write.
     */
    public Future<Void> write(StreamedResponse output, Buffer json, List<AttachmentField> replaced) {
        AtomicInteger copied = new AtomicInteger();
        return SequentialFutures.each(replaced, field -> {
                    output.add(json.slice(copied.getAndSet(resumeAt(field)), field.begin()));
                    return field.inline() ? writeData(output, field.attachment()) : Future.succeededFuture();
                })
                .onSuccess(v -> output.add(json.slice(copied.get(), json.length())));
    }

    /**
     * Returns the offset of the first byte after the given attachment field in the JSON body. Copying the body to the
     * response resumes there. If the field is dropped rather than replaced with inline data, the offset also skips the
     * field's trailing comma.
     */
    private int resumeAt(AttachmentField reference) {
        if (!reference.inline()) {
            return reference.end() + 1;
        }
        return keepsReferences ? reference.begin() : reference.end();
    }

    private Future<Void> writeData(StreamedResponse output, AttachmentReference attachment) {
        output.add(Buffer.buffer("\"data\":\""));
        return files.read(attachment, chunk -> output.write(Base64.getEncoder().encode(chunk)))
                .onSuccess(v -> output.add(Buffer.buffer(keepsReferences ? "\"," : "\"")));
    }
}
