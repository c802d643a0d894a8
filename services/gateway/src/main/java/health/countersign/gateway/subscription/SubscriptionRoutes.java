package health.countersign.gateway.subscription;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.commit.FollowerContext;
import health.countersign.gateway.delivery.UnavailableException;
import health.countersign.gateway.journal.JournalException;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ConcurrencyLimiter;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.SubscriptionAccess;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The routes below {@code /fhir/Subscription}, to which the organization's service forwards requests. A site calls
 * them directly.
 *
 * @param defaultBase the FHIR base URL for a request that was not forwarded
 */
public record SubscriptionRoutes(
        FollowerContext context,
        boolean enabled,
        SubscriptionRegistry registry,
        SubscriptionWriter writer,
        String defaultBase) {
    private static final String PATH = "/fhir/Subscription";

    /** Adds the routes. Call it after mounting the handler that checks tokens. */
    public void mount(Router router) {
        // Building a page with a large document takes several times its size in memory.
        ConcurrencyLimiter eventPages = new ConcurrencyLimiter(1);
        for (HttpMethod method : List.of(HttpMethod.GET, HttpMethod.POST)) {
            serve(
                    router.route(method, PATH + "/$status"),
                    request -> ok(queries(request).searchStatus(visible(request))));
            serve(
                    router.route(method, PATH + "/:id/$status"),
                    request -> ok(SubscriptionQueries.status(List.of(find(request)))));
            serve(
                    router.route(method, PATH + "/:id/$events"),
                    request -> eventPages.run(
                            Cancellation.of(request),
                            () -> queries(request).events(find(request)).compose(this::ok)));
        }
        serve(router.get(PATH), request -> ok(queries(request).search(visible(request))));
        serve(router.post(PATH), this::create);
        serve(
                router.get(PATH + "/:id"),
                request -> Future.succeededFuture(respond(200, find(request).subscription())));
        serve(router.put(PATH + "/:id"), this::update);
        serve(router.delete(PATH + "/:id"), this::delete);
    }

    private void serve(Route route, Function<RoutingContext, Future<ApiResponse>> handler) {
        route.handler(request -> {
            SubscriptionAccess.requireSubscriber(BearerAuthHandler.caller(request), context.self());
            if (!enabled) {
                throw new ProblemException(
                        501,
                        "subscriptions-unavailable",
                        "Subscriptions unavailable",
                        "Set subscriptions.events in the gateway's settings to the URL of the notification service.");
            }
            handler.apply(request)
                    .compose(response -> response.send(request))
                    .onFailure(failure -> request.fail(
                            failure instanceof JournalException || failure instanceof UnavailableException
                                    ? Problems.unavailable(
                                            "The gateway could not complete the request: " + failure.getMessage())
                                    : failure));
        });
    }

    private Future<ApiResponse> create(RoutingContext request) {
        if (request.request().headers().contains("if-none-exist")) {
            throw Problems.malformed("If-None-Exist is not supported for a Subscription. Search by url first.");
        }
        return parse(request)
                .compose(body -> writer.create(body, BearerAuthHandler.caller(request), base(request)))
                .map(created -> respond(201, created).with("location", created.url()));
    }

    private Future<ApiResponse> update(RoutingContext request) {
        Subscription old = find(request).subscription();
        Optional<String> version = Optional.ofNullable(request.request().getHeader("if-match"))
                .filter(tag -> !tag.equals("*"))
                .map(tag -> tag.replaceAll("^W/|\"", ""));
        return parse(request)
                .compose(body -> {
                    if (!body.resource().path("id").asText().equals(old.id())) {
                        throw Problems.malformed("Subscription.id must equal the id in the URL.");
                    }
                    return writer.update(old, body, BearerAuthHandler.caller(request), base(request), version);
                })
                .map(updated -> respond(200, updated));
    }

    private Future<ApiResponse> delete(RoutingContext request) {
        return registry.exclusively(() -> registry.find(request.pathParam("id")).isEmpty()
                        ? Future.<Void>succeededFuture()
                        : registry.delete(find(request).subscription().id()))
                .map(new ApiResponse(204, Map.of(), Buffer.buffer()));
    }

    private Future<SubscriptionRequest> parse(RoutingContext request) {
        JsonBodyParser.requireJson(request);
        byte[] body = JsonBodyParser.bytes(request);
        Instant now = BearerAuthHandler.caller(request).requestTime();
        return context.vertx().executeBlocking(() -> SubscriptionRequest.parse(body, now), false);
    }

    private SubscriptionQueue find(RoutingContext request) {
        SubscriptionQueue queue = registry.find(request.pathParam("id")).orElseThrow(Problems::notFound);
        SubscriptionAccess.requireSearch(
                BearerAuthHandler.caller(request),
                queue.subscription().definition().types());
        return queue;
    }

    private List<SubscriptionQueue> visible(RoutingContext request) {
        Caller caller = BearerAuthHandler.caller(request);
        Map<Set<String>, Boolean> allowed = new HashMap<>();
        return registry.all().stream()
                .filter(queue -> allowed.computeIfAbsent(
                        queue.subscription().definition().types(),
                        types -> SubscriptionAccess.maySearch(caller, types)))
                .toList();
    }

    private SubscriptionQueries queries(RoutingContext request) {
        HttpServerRequest http = request.request();
        return new SubscriptionQueries(
                context,
                request,
                context.site().isPresent() ? http.scheme() + "://" + http.authority() + "/fhir" : base(request));
    }

    private String base(RoutingContext request) {
        return Objects.requireNonNullElse(request.request().getHeader("x-fhir-base"), defaultBase);
    }

    private Future<ApiResponse> ok(ObjectNode bundle) {
        return context.vertx().executeBlocking(() -> json(200, bundle), false);
    }

    private static ApiResponse respond(int status, Subscription subscription) {
        return json(status, subscription.toResource())
                .with("etag", "W/\"" + subscription.state().version() + "\"");
    }

    private static ApiResponse json(int status, ObjectNode resource) {
        return new ApiResponse(
                status, Map.of("content-type", SubscriptionProblems.FHIR_JSON), Buffer.buffer(resource.toString()));
    }
}
