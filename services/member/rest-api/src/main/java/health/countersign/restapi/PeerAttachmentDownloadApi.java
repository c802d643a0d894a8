package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.member.access.ApiScopes;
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
 * The endpoints from which other organizations download encrypted attachment files. A reader finds a file's name and
 * key in the entry that references it. An escrow holder cannot read the entry, so it requests the names.
 */
record PeerAttachmentDownloadApi(LocalMember self, StoreExecutor store, AttachmentFileService files) {

    void mount(Router router) {
        router.get("/v1/attachments/:file").handler(this::download);
        router.get("/v1/proposals/:change/escrow-files").handler(this::listEscrowFiles);
    }

    private void listEscrowFiles(RoutingContext context) {
        Caller caller = BearerAuthHandler.caller(context, ApiScopes.ATTACHMENTS);
        ChangeId change = RequestParameterParser.pathParameter(context, "change", ChangeId::new);
        store.read(session -> new PeerAttachmentAccessPolicy(self, session)
                        .escrowFiles(caller.organization(), change, caller.requestTime()))
                .compose(found -> {
                    ObjectNode body = JsonNodeFactory.instance.objectNode();
                    found.orElseThrow(Problems::notFound).stream()
                            .map(Digest::hex)
                            .forEach(body.putArray("files")::add);
                    return JsonResponseBuilder.ok(body).send(context);
                })
                .onFailure(context::fail);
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
