package health.countersign.restapi;

import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.GatewayClient;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Function;

/**
 * Forwards requests about stored messages to the organization's gateway, so that browsers need no access to the gateway
 * (ADR 66). A request keeps the caller's token. The gateway checks that token again and records reads in the audit log.
 */
record GatewayMessagesApi(LocalMember self, GatewayClient gateway) {
    private static final String PATH = "/v1/gateway/messages";
    private static final String GATEWAY_PATH = "/v1/messages";
    private static final String STATE = "(queued|waiting|refused|rejected|delivered|discarded)";

    void mount(Router router) {
        router.get(PATH).handler(context -> handle(context, this::list));
        router.get(PATH + "/:id").handler(context -> handle(context, this::message));
        router.delete(PATH + "/:id").handler(context -> handle(context, this::message));
        router.get(PATH + "/:id/content").handler(context -> handle(context, this::content));
        router.get(PATH + "/:id/patients").handler(context -> handle(context, this::patients));
        router.post(PATH + "/:id/resend").handler(context -> handle(context, this::resend));
        router.post(PATH + "/:id/review").handler(context -> handle(context, this::review));
        router.post(PATH + "/:id/assign").handler(context -> handle(context, this::assign));
    }

    private void handle(RoutingContext context, Function<RoutingContext, Future<ApiResponse>> route) {
        boolean reads = context.request().method().equals(HttpMethod.GET);
        BearerAuthHandler.ownCaller(context, reads ? ApiScopes.READ : ApiScopes.WRITE, self.id());
        route.apply(context).compose(response -> response.send(context)).onFailure(context::fail);
    }

    private Future<ApiResponse> list(RoutingContext context) {
        String after = RequestParameterParser.matching(context, "after", "the 'place' of a message", "\\d{1,18}")
                .orElse("0");
        String states = RequestParameterParser.matching(
                        context, "state", "a comma-separated list of message states", STATE + "(," + STATE + "){0,5}")
                .map(list -> "&state=" + list)
                .orElse("");
        String erased = RequestParameterParser.matching(context, "erased", "true or false", "true|false")
                .orElse("true");
        String attention = RequestParameterParser.matching(context, "attention", "true or false", "true|false")
                .map(value -> "&attention=" + value)
                .orElse("");
        return forward(context, "?after=" + after + "&erased=" + erased + states + attention)
                .map(response -> Optional.ofNullable(response.headers().get("link"))
                        .map(link -> response.with("link", link.replace(GATEWAY_PATH, PATH)))
                        .orElse(response));
    }

    private Future<ApiResponse> message(RoutingContext context) {
        return forward(context, messagePath(context));
    }

    /** Hides the message's media type, so that no browser renders a sender's XML in the origin of the record page. */
    private Future<ApiResponse> content(RoutingContext context) {
        return forward(context, messagePath(context) + "/content")
                .map(response -> response.status() == 200
                        ? response.with("content-type", "application/octet-stream")
                        : response);
    }

    private Future<ApiResponse> patients(RoutingContext context) {
        return forward(context, messagePath(context) + "/patients");
    }

    private Future<ApiResponse> resend(RoutingContext context) {
        return forward(context, messagePath(context) + "/resend");
    }

    private Future<ApiResponse> review(RoutingContext context) {
        return forward(context, messagePath(context) + "/review");
    }

    private Future<ApiResponse> assign(RoutingContext context) {
        String patient = RequestParameterParser.matching(
                        context, "patient", "the id of a Patient", "[A-Za-z0-9.-]{1,64}")
                .orElseThrow(() -> Problems.malformed("The parameter 'patient' is required."));
        String confirm = RequestParameterParser.matching(context, "confirm", "true or false", "true|false")
                .orElse("false");
        return forward(context, messagePath(context) + "/assign?patient=" + patient + "&confirm=" + confirm);
    }

    private static String messagePath(RoutingContext context) {
        String id = context.pathParam("id");
        if (!id.matches("[A-Za-z0-9-]{1,64}")) {
            throw Problems.notFound();
        }
        return "/" + id;
    }

    private Future<ApiResponse> forward(RoutingContext context, String path) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap()
                .set("authorization", context.request().getHeader("authorization"))
                .set("content-type", "application/octet-stream");
        PurposeOfUseParser.of(context.request())
                .map(PurposeOfUseParser::toHeader)
                .ifPresent(purpose -> headers.set("x-purpose-of-use", purpose));
        Buffer body = Buffer.buffer(JsonBodyParser.bytes(context));
        return gateway.send(context.request().method(), GATEWAY_PATH + path, headers, body);
    }
}
