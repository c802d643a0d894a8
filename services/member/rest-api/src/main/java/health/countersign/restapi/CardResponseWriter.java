package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.member.api.AttachmentInliningResponseWriter;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.Problems;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.AttachmentReference.AttachmentField;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Sends a card or its history as an HTTP response. By default, a large attachment has its content in {@code data}, as
 * it was sent, next to the signed file reference in {@code _data}, with which a correction keeps the stored file.
 */
record CardResponseWriter(StoreExecutor store, AttachmentFileService files) {
    /**
     * A serialized HTTP response, together with its attachments whose data is stored in a separate file instead of
     * inline.
     */
    private record Serialized(ApiResponse response, List<AttachmentField> references) {
        static Serialized of(ObjectNode body) {
            ApiResponse response = JsonResponseBuilder.ok(body);
            List<AttachmentField> all =
                    AttachmentReference.findAll(response.body().getBytes());
            return new Serialized(
                    response, all.stream().filter(AttachmentField::inline).toList());
        }
    }

    /**
     * Returns a function that sends a response body. The query parameter {@code attachments} selects whether
     * attachments are inline or only referenced.
     *
     * @throws health.countersign.platform.http.ProblemException with status 400 if the parameter is invalid
     */
    Function<ObjectNode, Future<Void>> asRequested(RoutingContext context) {
        return switch (context.request().getParam("attachments", "inline")) {
            case "inline" -> body -> sendInline(context, body);
            case "signed" -> asSigned(context);
            default -> throw Problems.malformed("The parameter 'attachments' must be 'inline' or 'signed'.");
        };
    }

    /**
     * Returns a function that sends a response whose entries are exactly as their authors signed them. Large
     * attachments therefore appear as file references, not as inline data.
     */
    Function<ObjectNode, Future<Void>> asSigned(RoutingContext context) {
        return body -> store.compute(() -> JsonResponseBuilder.ok(body)).compose(response -> response.send(context));
    }

    private Future<Void> sendInline(RoutingContext context, ObjectNode body) {
        return store.compute(() -> Serialized.of(body))
                .compose(serialized -> serialized.references().isEmpty()
                        ? serialized.response().send(context)
                        : SequentialFutures.map(serialized.references(), this::isAvailable)
                                .compose(available -> flagged(body, serialized, available)
                                        .compose(ready -> stream(context, ready, available))));
    }

    /**
     * Returns whether an attachment's file is available. Returns false if the file store fails, so that the rest of the
     * card (allergies, for example) can still be sent.
     */
    private Future<Boolean> isAvailable(AttachmentField reference) {
        return files.has(reference.attachment().file()).otherwise(false);
    }

    /**
     * Adds {@code attachment-missing} to the response's {@code flags} if any attachment file is unavailable. The flag
     * tells clients that the card is incomplete.
     */
    private Future<Serialized> flagged(ObjectNode body, Serialized serialized, List<Boolean> available) {
        if (!available.contains(false)) {
            return Future.succeededFuture(serialized);
        }
        body.withArray("flags").addObject().put("code", "attachment-missing");
        return store.compute(() -> Serialized.of(body));
    }

    private Future<Void> stream(RoutingContext context, Serialized serialized, List<Boolean> available) {
        List<AttachmentField> all = serialized.references();
        List<AttachmentField> restored = IntStream.range(0, all.size())
                .filter(available::get)
                .mapToObj(all::get)
                .toList();
        return new AttachmentInliningResponseWriter(files, /* keepsReferences= */ true)
                .send(context, serialized.response(), all, restored);
    }
}
