package health.countersign.validator;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;

/** A proxy between a validator and its ledger node that lets a test inject faults. */
public final class FaultyLedgerProxy {
    /** How the proxy handles requests. */
    public enum Mode {
        OPEN,
        /** The proxy forwards nothing to the node, and responds to every request with 503. */
        UNAVAILABLE,
        /** The proxy forwards posted transactions to the ledger node, but drops the node's responses. */
        NO_RESPONSE,
        /** Posts reach the node and get a response, but all reads fail. */
        BLIND,
        /**
         * The proxy responds to the next POST with 202 but does not forward it to the node. After that, the proxy
         * forwards requests normally.
         */
        LOSING,
        /** Like a node that is cut off from its peers, the proxy serves reads and accepts posts that never commit. */
        ISOLATED,
        /** The proxy rejects the next POST with an "invalid signature" error, and then forwards requests normally. */
        REFUSING
    }

    private static final String REFUSAL = "{\"status\":400,\"message\":\"Invalid transaction (InvalidSignature): \"}";

    private final HttpClient client;
    private final URI node;
    private final AtomicInteger posted = new AtomicInteger();
    private final AtomicInteger intercepted = new AtomicInteger();
    private volatile Mode mode = Mode.OPEN;
    private HttpServer server;

    private FaultyLedgerProxy(Vertx vertx, URI node) {
        this.client = vertx.createHttpClient();
        this.node = node;
    }

    public static Future<FaultyLedgerProxy> start(Vertx vertx, URI node) {
        FaultyLedgerProxy ledgerProxy = new FaultyLedgerProxy(vertx, node);
        return vertx.createHttpServer()
                .requestHandler(ledgerProxy::handle)
                .listen(0, "127.0.0.1")
                .map(server -> {
                    ledgerProxy.server = server;
                    return ledgerProxy;
                });
    }

    public URI uri() {
        return URI.create("http://127.0.0.1:" + server.actualPort());
    }

    public void mode(Mode next) {
        mode = next;
    }

    /** Returns the number of posts that reached the node. */
    int posted() {
        return posted.get();
    }

    /** Returns the number of POST requests to which the proxy itself responded, in place of the ledger node. */
    public int intercepted() {
        return intercepted.get();
    }

    private void handle(HttpServerRequest request) {
        Mode current = mode;
        boolean post = HttpMethod.POST.equals(request.method());
        if (current == Mode.UNAVAILABLE || (!post && (current == Mode.BLIND || current == Mode.NO_RESPONSE))) {
            intercept(request, 503, "");
            return;
        }
        if (post && current == Mode.ISOLATED) {
            intercept(request, 202, "{}");
            return;
        }
        if (post && (current == Mode.REFUSING || current == Mode.LOSING)) {
            mode = Mode.OPEN;
            boolean losing = current == Mode.LOSING;
            intercept(request, losing ? 202 : 400, losing ? "{}" : REFUSAL);
            return;
        }
        request.body()
                .compose(body -> client.request(options(request))
                        .compose(call -> post
                                ? call.putHeader("content-type", "application/json")
                                        .send(body)
                                : call.send()))
                .compose(response -> response.body().onSuccess(body -> {
                    if (post) {
                        posted.incrementAndGet();
                    }
                    if (current != Mode.NO_RESPONSE) {
                        request.response()
                                .setStatusCode(response.statusCode())
                                .putHeader("content-type", "application/json")
                                .end(body);
                    }
                }))
                .onFailure(failure -> request.response().setStatusCode(502).end());
    }

    private void intercept(HttpServerRequest request, int status, String body) {
        if (HttpMethod.POST.equals(request.method())) {
            intercepted.incrementAndGet();
        }
        request.response()
                .setStatusCode(status)
                .putHeader("content-type", "application/json")
                .end(body);
    }

    private RequestOptions options(HttpServerRequest request) {
        return new RequestOptions()
                .setMethod(request.method())
                .setHost(node.getHost())
                .setPort(node.getPort())
                .setURI(request.uri());
    }
}
