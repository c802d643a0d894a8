package health.countersign.member.citation;

import static health.countersign.processes.Eventually.await;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;

/** The citation routes of one organization on the loopback interface. It cites every entry except "missing" ones. */
final class StubCitationServer {
    final List<String> requests = new CopyOnWriteArrayList<>();
    /** The responses to the requests that {@link #hold} has selected. Running one sends it. */
    final List<Runnable> held = new CopyOnWriteArrayList<>();

    volatile boolean refuses;
    volatile int maxResults = Integer.MAX_VALUE;
    volatile int missingStatus = 409;
    /** Selects the requests that get no response, by their number. The first request has the number 1. */
    volatile IntPredicate hold = number -> false;

    volatile int visitStatus = 200;
    volatile List<BillableVisit> visits = List.of();

    private final int port;

    StubCitationServer(Vertx vertx) {
        port = await(vertx.createHttpServer()
                        .requestHandler(request -> request.body().onSuccess(body -> serve(request, body)))
                        .listen(0, "127.0.0.1"))
                .actualPort();
    }

    URI uri() {
        return URI.create("http://127.0.0.1:" + port);
    }

    private void serve(HttpServerRequest request, Buffer body) {
        if (request.path().equals("/token")) {
            request.response().end("{\"access_token\":\"t\",\"expires_in\":600}");
            return;
        }
        requests.add(request.method().name());
        if (hold.test(requests.size())) {
            held.add(() -> respond(request, body));
        } else {
            respond(request, body);
        }
    }

    private void respond(HttpServerRequest request, Buffer body) {
        if (request.path().endsWith("/visits")) {
            request.response()
                    .setStatusCode(visitStatus)
                    .end(Json.encode(new VisitSearchResult(visits, Optional.empty()).tree()));
        } else if (!refuses) {
            List<Object> results = body.toJsonObject().getJsonArray("entries").stream()
                    .limit(maxResults)
                    .map(entry -> result(((JsonObject) entry).getString("reference")))
                    .toList();
            request.response().end(Json.encode(Map.of("results", results)));
        } else {
            request.response().setStatusCode(404).end("{\"code\":\"not-found\"}");
        }
    }

    private Object result(String reference) {
        return reference.contains("missing")
                ? Map.of("problem", Map.of("status", missingStatus, "code", "x", "detail", "It is missing."))
                : Map.of("citation", citation(reference));
    }

    private static Object citation(String reference) {
        String[] name = reference.split("/", 2);
        List<Citation.Leaf> leaves = List.of(leaf(DisclosableField.TYPE, name[0]), leaf(DisclosableField.ID, name[1]));
        return new Citation(new ChangeId("ab".repeat(32)), Citation.LEAVES_PER_ENTRY, leaves).tree();
    }

    private static Citation.Leaf leaf(DisclosableField field, String value) {
        return new Citation.Leaf(
                0, field, Bytes.of(new byte[32]), Bytes.of(value.getBytes(StandardCharsets.UTF_8)), List.of());
    }
}
