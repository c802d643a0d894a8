package health.countersign.fhirapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.platform.http.GatewayClient;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.platform.http.SubscriptionAccess;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Forwards {@code /fhir/Subscription} to the organization's gateway with the caller's token (ADR 66). The gateway
 * repeats the access check. It also checks the scopes for a subscription's topic, which only the gateway knows.
 */
record SubscriptionApi(FhirCallerAndParameterParser requests, GatewayClient gateway) {
    private static final String PATH = "/fhir/Subscription";
    private static final String SEARCH = "/_search";
    private static final int MAX_BODY_BYTES = 64 * 1024;

    /** The operations come first, because {@code :id} would match their names. */
    private static final List<String> OPERATIONS = List.of("/$status", "/:id/$status", "/:id/$events");

    void mount(Router router) {
        OPERATIONS.forEach(operation -> route(router, operation, HttpMethod.GET, HttpMethod.POST));
        route(router, SEARCH, HttpMethod.POST);
        route(router, "", HttpMethod.GET, HttpMethod.POST);
        route(router, "/:id", HttpMethod.GET, HttpMethod.PUT, HttpMethod.DELETE);
    }

    private void route(Router router, String template, HttpMethod... methods) {
        for (HttpMethod method : methods) {
            Stream.of(template, template.replace("$", "%24"))
                    .distinct()
                    .forEach(path -> router.route(method, PATH + path).handler(context -> forward(context, template)));
        }
    }

    private void forward(RoutingContext context, String template) {
        SubscriptionAccess.requireSubscriber(requests.caller(context), requests.self());
        boolean isSearch = template.equals(SEARCH);
        HttpMethod method = isSearch ? HttpMethod.GET : context.request().method();
        String target = PATH + (isSearch ? "" : withId(context, template)) + query(context);
        MultiMap headers = headers(context);
        boolean hasBody = method.equals(HttpMethod.POST) || method.equals(HttpMethod.PUT);
        (hasBody ? body(context) : Future.succeededFuture(Buffer.buffer()))
                .compose(body -> gateway.send(method, target, headers, body))
                .recover(failure -> Future.failedFuture(explainMissingGateway(failure)))
                .compose(response -> FhirResponseBuilder.send(context, response))
                .onFailure(context::fail);
    }

    /** Builds the path from a validated id, so that a caller cannot choose another route of the gateway. */
    private static String withId(RoutingContext context, String template) {
        String id = context.pathParam("id");
        if (id != null && !id.matches("[A-Za-z0-9-][A-Za-z0-9.-]{0,63}")) {
            throw Problems.notFound();
        }
        return id == null ? template : template.replace(":id", id);
    }

    private static String query(RoutingContext context) {
        String query = FhirCallerAndParameterParser.parameters(context).stream()
                .map(parameter -> URLEncoder.encode(parameter.getKey(), UTF_8) + "="
                        + URLEncoder.encode(parameter.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? "" : "?" + query;
    }

    private MultiMap headers(RoutingContext context) {
        HttpServerRequest request = context.request();
        MultiMap headers = MultiMap.caseInsensitiveMultiMap()
                .set("authorization", request.getHeader("authorization"))
                .set("content-type", "application/fhir+json")
                .set("x-fhir-base", requests.baseUrl(context));
        Stream.of("if-match", "if-none-exist", "prefer")
                .forEach(name -> headers.add(name, request.headers().getAll(name)));
        PurposeOfUseParser.of(request)
                .map(PurposeOfUseParser::toHeader)
                .ifPresent(purpose -> headers.set("x-purpose-of-use", purpose));
        return headers;
    }

    private static Future<Buffer> body(RoutingContext context) {
        Supplier<byte[]> decoded = FhirCallerAndParameterParser.body(context);
        return context.vertx().executeBlocking(decoded::get, false).map(bytes -> {
            if (bytes.length > MAX_BODY_BYTES) {
                throw new ProblemException(
                        413,
                        "too-large",
                        "Request too large",
                        "A request about a subscription can have at most %d bytes, but this one has %d."
                                .formatted(MAX_BODY_BYTES, bytes.length));
            }
            return Buffer.buffer(bytes);
        });
    }

    private static Throwable explainMissingGateway(Throwable failure) {
        return failure instanceof ProblemException known
                        && known.problem().code().equals(GatewayClient.NOT_CONFIGURED)
                ? notImplemented(
                        "Subscriptions need a gateway. " + known.problem().detail())
                : failure;
    }

    private static ProblemException notImplemented(String detail) {
        return new ProblemException(501, "subscriptions-unavailable", "Subscriptions unavailable", detail);
    }
}
