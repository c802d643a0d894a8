package health.countersign.notification;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.notification.webhook.SubscriptionsApi;
import health.countersign.platform.http.OpenApiLoader;
import health.countersign.platform.http.SwaggerUiHandler;
import io.vertx.core.Handler;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** The API endpoints of the notification service, excluding the dashboard. */
record NotificationApi(
        WebSocketEndpoint sockets,
        SseEndpoint events,
        Handler<RoutingContext> bearer,
        TicketApi tickets,
        ConsortiumApi consortium,
        NotificationAuditEndpoint reads,
        TraceApi trace,
        SubscriptionsApi subscriptions) {
    private static final SwaggerUiHandler PAGE = new SwaggerUiHandler(document());

    /** Returns the OpenAPI document of these endpoints. */
    static ObjectNode document() {
        return OpenApiLoader.load(NotificationApi.class, "schemas.yaml", "subscriptions.yaml");
    }

    /**
     * Adds routes for the OpenAPI document, its HTML page, the AsyncAPI document and the JSON Schemas of the events.
     * None of them needs authentication.
     */
    static void mountPage(Router router) {
        PAGE.mount(router);
        EventSchemaEndpoints.mount(router);
    }

    void mount(Router router) {
        router.get("/v1/stream").handler(sockets::upgrade);
        router.get("/v1/events").handler(events::authenticate).handler(events::stream);
        router.post("/v1/tickets").handler(bearer).handler(tickets);
        router.get("/v1/consortium").handler(bearer).handler(consortium);
        router.get("/v1/reads").handler(bearer).handler(reads);
        router.get("/v1/trace/:anything").handler(bearer).handler(trace);
        subscriptions.mount(router, bearer);
    }
}
