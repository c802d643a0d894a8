package health.countersign.lab.leak;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.lab.leak.TestCaller.Kind;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Checks that each caller gets the expected HTTP status from the endpoints that serve no card content. These are the
 * endpoints of the notification service and the management endpoints of each program.
 */
public final class OperationalAccessMatrix {
    private static final Set<String> MANAGEMENT_ROUTES =
            Set.of("GET /livez", "GET /metrics", "GET /readyz", "GET /version");
    private static final List<String> DASHBOARD = List.of(
            "",
            "index.html",
            "style.css",
            "colors.css",
            "element.js",
            "icon.svg",
            "app.js",
            "access.js",
            "server.js",
            "moment.js",
            "report.js",
            "search.js",
            "members.js",
            "amendments.js",
            "waiting.js",
            "settings.json",
            "stream.js",
            "changes.js",
            "consortium.js",
            "flow.js",
            "row.js",
            "detail.js",
            "filters.js",
            "elements.js");

    /**
     * The expected HTTP status of each subscription route. The test sends a request without a body, as a member that
     * has no subscription.
     */
    private static final Map<String, Integer> SUBSCRIPTIONS = Map.of(
            "GET /v1/subscriptions", 200,
            "POST /v1/subscriptions", 400,
            "GET /v1/subscriptions/:id", 404,
            "DELETE /v1/subscriptions/:id", 404,
            "PUT /v1/subscriptions/:id/endpoint", 404,
            "POST /v1/subscriptions/:id/secrets", 404,
            "GET /v1/subscriptions/:id/deliveries", 404,
            "POST /v1/subscriptions/:id/test", 404,
            "POST /v1/subscriptions/:id/resume", 404,
            "POST /v1/subscriptions/:id/replays", 404);

    private final List<TestCaller> callers;

    public OperationalAccessMatrix(List<TestCaller> callers) {
        this.callers = callers;
    }

    /**
     * Checks the HTTP status that each caller gets from each route of the notification service. The content of the
     * event streams is tested separately, with {@link StreamCapture}.
     */
    public void checkNotification(RouteTable table, AccessMatrixRunner matrixRunner) {
        Map<String, ToIntFunction<TestCaller>> expected = new LinkedHashMap<>();
        expected.put("GET /v1/consortium", caller -> ifMember(caller, 200));
        expected.put(
                "GET /v1/trace/:anything",
                caller -> caller.isAuthenticated() ? ifScoped(caller, ifMember(caller, 200)) : 401);
        expected.put("POST /v1/tickets", caller -> caller.isAuthenticated() ? ifScoped(caller, 201) : 401);
        expected.put(
                "GET /v1/reads", caller -> caller.isAuthenticated() ? ifScoped(caller, ifMember(caller, 400)) : 401);
        SUBSCRIPTIONS.forEach((route, status) -> expected.put(
                route, caller -> caller.isAuthenticated() ? ifScoped(caller, ifMember(caller, status)) : 401));
        Stream.of("/asyncapi.json", "/schemas/notification-v1.json")
                .forEach(path -> expected.put("GET " + path, caller -> 200));
        DASHBOARD.forEach(file -> expected.put("GET /" + file, caller -> 200));
        MemberAccessMatrix.OPEN.forEach(path -> expected.put("GET " + path, caller -> 200));
        Set<String> routes = new HashSet<>(expected.keySet());
        routes.addAll(List.of("* *", "GET /v1/stream", "GET /v1/events"));
        assertThat(new HashSet<>(table.routes()))
                .as("routes of the notification service: what is new here needs its row above")
                .isEqualTo(routes);
        assertThat(table.routes()).filteredOn("* *"::equals).hasSize(2);
        List<AccessMatrixCase> cases = new ArrayList<>();
        expected.forEach((route, status) ->
                callers.forEach(caller -> cases.add(cell(table, route, caller, status.applyAsInt(caller)))));
        callers.stream()
                .filter(caller -> ifScoped(caller, ifMember(caller, 200)) != 200)
                .forEach(caller ->
                        cases.add(cell(table, "GET /v1/events", caller, ifScoped(caller, ifMember(caller, 200)))));
        matrixRunner.all(cases);
    }

    /** Checks the management routes, which report a program's state and no personal data. */
    public void checkManagement(RouteTable table, AccessMatrixRunner matrixRunner) {
        assertThat(Set.copyOf(table.routes()))
                .as("routes for operators: what is new here needs its row above")
                .isEqualTo(MANAGEMENT_ROUTES);
        List<AccessMatrixCase> cases = new ArrayList<>();
        for (TestCaller caller : callers) {
            MANAGEMENT_ROUTES.forEach(route -> cases.add(cell(table, route, caller, 200)));
            Stream.of("GET /", "GET /v1/cards", "GET /health")
                    .forEach(route -> cases.add(cell(table, route, caller, 404)));
            cases.add(cell(table, "POST /metrics", caller, 405));
        }
        matrixRunner.all(cases);
    }

    private static int ifScoped(TestCaller caller, int status) {
        return caller.kind() == Kind.SCOPELESS ? 403 : status;
    }

    private static int ifMember(TestCaller caller, int status) {
        return caller.isAuthenticated() ? status : 401;
    }

    private static AccessMatrixCase cell(RouteTable table, String route, TestCaller caller, int status) {
        String[] parts = route.split(" ", 2);
        String address = "http://127.0.0.1:%d%s".formatted(table.port(), parts[1]);
        return new AccessMatrixCase(caller, HttpMethod.valueOf(parts[0]), address, status);
    }
}
