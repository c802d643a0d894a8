package health.countersign.gateway.hl7v2;

import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Stub of the service's handling of undecided changes. A Bundle that contains {@code UNDECIDED} becomes a pending
 * change. As in the real service, a Bundle with identical bytes joins that change.
 */
final class StubProposals {
    final List<Change> changes = new CopyOnWriteArrayList<>();
    final AtomicInteger writes = new AtomicInteger();
    final AtomicBoolean dropResponses = new AtomicBoolean();

    /** If set, the trace route finds nothing, as for a change that is no longer among the latest ones. */
    final AtomicBoolean untraceable = new AtomicBoolean();

    /** The state that a pending change gets when its withdrawal is requested. */
    final AtomicReference<String> stateAfterWithdrawal = new AtomicReference<>("withdrawn");

    private final Map<String, Change> byBundle = new ConcurrentHashMap<>();

    /** A proposed change, whose state is pending, endorsed, committed or withdrawn. */
    record Change(String id, String reason, String bundle, AtomicReference<String> state) {}

    void mount(Router router) {
        router.post("/fhir").handler(this::propose);
        router.get("/v1/trace/:text").handler(this::trace);
        router.get("/v1/proposals/:change").handler(this::report);
        router.get("/v1/proposals/:change/signatures").handler(this::signatures);
        router.delete("/v1/proposals/:change").handler(this::withdraw);
    }

    List<String> states() {
        return changes.stream().map(change -> change.state().get()).toList();
    }

    private void propose(RoutingContext context) {
        String bundle = context.body().asString();
        if (!bundle.contains("UNDECIDED")) {
            context.next();
            return;
        }
        Change change = byBundle.computeIfAbsent(bundle, unknown -> {
            String reason = context.request().getParam("reason");
            changes.add(new Change(
                    "%064x".formatted(changes.size() + 1), reason, bundle, new AtomicReference<>("pending")));
            return changes.get(changes.size() - 1);
        });
        writes.incrementAndGet();
        if (dropResponses.get()) {
            context.request().connection().close();
            return;
        }
        switch (change.state().get()) {
            case "committed" -> context.next();
            case "withdrawn" -> sendIssue(context, 422, "withdrawn");
            default -> {
                context.response().putHeader("content-location", "/v1/proposals/" + change.id());
                sendIssue(context, 504, "undecided");
            }
        }
    }

    private static void sendIssue(RoutingContext context, int status, String code) {
        context.response()
                .setStatusCode(status)
                .end("{\"issue\":[{\"details\":{\"coding\":[{\"code\":\"" + code + "\"}]}}]}");
    }

    private void trace(RoutingContext context) {
        List<JsonObject> found = changes.stream()
                .filter(change -> !untraceable.get())
                .filter(change -> List.of(
                                change.reason().substring("Message ".length()).split(", ", -1))
                        .contains(context.pathParam("text")))
                .map(change -> JsonObject.of("change", change.id()))
                .toList();
        context.json(JsonObject.of("changes", found));
    }

    private void report(RoutingContext context) {
        String state = state(context).get();
        context.json(
                state.equals("withdrawn")
                        ? JsonObject.of("state", "rejected", "final", true, "outcome", JsonObject.of("code", state))
                        : JsonObject.of("state", state, "final", state.equals("committed")));
    }

    private void signatures(RoutingContext context) {
        String state = state(context).get();
        context.json(JsonObject.of(
                "final",
                state.matches("committed|withdrawn"),
                "awaiting",
                state.equals("pending") ? List.of("hospital-b") : List.of()));
    }

    private void withdraw(RoutingContext context) {
        String state = state(context).updateAndGet(old -> old.equals("pending") ? stateAfterWithdrawal.get() : old);
        switch (state) {
            case "withdrawn" -> context.json(JsonObject.of("withdrawn", true));
            case "pending" -> context.response().setStatusCode(504).end("{\"code\":\"timeout\"}");
            default -> context.response().setStatusCode(409).end("{\"code\":\"already-approved\"}");
        }
    }

    private AtomicReference<String> state(RoutingContext context) {
        return changes.get(Integer.parseInt(context.pathParam("change"), 16) - 1)
                .state();
    }
}
