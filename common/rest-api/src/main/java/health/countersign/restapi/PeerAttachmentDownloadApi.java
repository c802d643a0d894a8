package health.countersign.restapi;

import health.countersign.domain.Digest;
import health.countersign.member.api.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.card.PeerAttachmentAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/**
 * The endpoint from which other organizations download the encrypted file of an attachment. They find the file's name
 * and decryption key in the card entry that references it.
 */
record PeerAttachmentDownloadApi(LocalMember self, StoreExecutor store, AttachmentFileService files) {

    void mount(Router router) {
        router.get("/v1/attachments/:file").handler(this::download);
    }

    private void download(RoutingContext context) {
        Caller caller = BearerAuthHandler.caller(context, ApiScopes.ATTACHMENTS);
        Digest file = RequestParameterParser.pathParameter(context, "file", Digest::new);
        HttpServerResponse response = context.response();
        store.read(session -> new PeerAttachmentAccessPolicy(self, session)
                        .mayFetch(caller.organization(), file, caller.requestTime()))
                .compose(reader -> reader ? files.has(file) : Future.succeededFuture(false))
                .compose(available -> available
                        ? files.readEncrypted(
                                file, chunk -> withHeaders(response).write(Buffer.buffer(chunk)))
                        : Future.failedFuture(Problems.notFound()))
                .compose(v -> response.end())
                .onFailure(failure -> context.fail(response.closed() ? Problems.notFound() : failure));
    }

    private static HttpServerResponse withHeaders(HttpServerResponse response) {
        return response.headWritten()
                ? response
                : response.setChunked(true).putHeader("content-type", "application/octet-stream");
    }
}
