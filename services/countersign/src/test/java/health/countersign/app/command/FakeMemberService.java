package health.countersign.app.command;

import health.countersign.domain.Amendment;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Consortium;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event.AmendmentSigned;
import health.countersign.domain.ProtocolFeature;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import health.countersign.ledger.AmendmentSigningStatus;
import health.countersign.ledger.AmendmentTracker;
import health.countersign.ledger.Ed25519;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A fake server that stands in for the service of every member. It collects signatures on amendments to the consortium
 * document, and applies an amendment once that amendment has enough signatures.
 */
public final class FakeMemberService implements AutoCloseable {
    /**
     * Response bodies that replace the fake server's normal responses, keyed by request path. If the body for a path is
     * empty, the server responds with status 404.
     */
    public final Map<String, String> overrides = new ConcurrentHashMap<>();

    /** Response bodies that replace only the next response for their path. */
    final Map<String, String> nextResponses = new ConcurrentHashMap<>();

    /** The body of the last request, by path. */
    public final Map<String, String> requests = new ConcurrentHashMap<>();

    private final Vertx vertx = Vertx.vertx();
    private final AmendmentTracker tracker;
    private final int port;
    private volatile Epoch epoch;

    public FakeMemberService(Consortium consortium) {
        epoch = Epoch.first(consortium);
        tracker = new AmendmentTracker(epoch, Ed25519.preferred());
        port = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> serve(request, body)))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    public int port() {
        return port;
    }

    Epoch epoch() {
        return epoch;
    }

    private void serve(HttpServerRequest request, Buffer body) {
        requests.put(request.path(), body.toString());
        String response = Optional.ofNullable(nextResponses.remove(request.path()))
                .or(() -> Optional.ofNullable(overrides.get(request.path())))
                .orElseGet(() -> CanonicalJson.text(respond(request.method() + " " + request.path(), body)));
        request.response().setStatusCode(response.isEmpty() ? 404 : 200).end(response);
    }

    private Map<String, Object> respond(String route, Buffer body) {
        return switch (route) {
            case "GET /version" -> Map.of("forms", ProtocolFeature.supportedNames());
            case "GET /v1/consortium/amendments" ->
                Map.of(
                        "forms",
                        ProtocolFeature.supportedNames(),
                        "amendments",
                        epoch.amendments().stream().map(Amendment::tree).toList());
            case "POST /v1/consortium/amendments" ->
                receive(Amendment.of(StrictJson.read(body.getBytes(), JsonLimits.BODY)));
            case "POST /v1/consortium/amendments/preview" -> Map.of("stranded", List.of());
            default ->
                Map.of(
                        "pending",
                        tracker.candidatesAfter(epoch).stream()
                                .map(FakeMemberService::tree)
                                .toList());
        };
    }

    private Map<String, Object> receive(Amendment amendment) {
        tracker.accept(new AmendmentSigned(amendment));
        AmendmentSigningStatus status = tracker.find(amendment.fingerprint()).orElseThrow();
        if (status.isComplete()) {
            epoch = epoch.next(status.amendment());
        }
        return tree(status);
    }

    private static Map<String, Object> tree(AmendmentSigningStatus status) {
        return Map.of("amendment", status.amendment().tree());
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
