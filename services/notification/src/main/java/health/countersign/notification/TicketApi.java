package health.countersign.notification;

import health.countersign.notification.stream.SubscriberIdentity;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.PurposeOfUseParser;
import io.vertx.core.Handler;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/**
 * Handles {@code POST /v1/tickets}: exchanges a bearer token for a one-time ticket, with which a browser opens one
 * notification stream.
 */
record TicketApi(StreamTicketService tickets) implements Handler<RoutingContext> {
    @Override
    public void handle(RoutingContext context) {
        String ticket = tickets.issue(new SubscriberIdentity(
                BearerAuthHandler.caller(context, SubscriberIdentity.SCOPE), PurposeOfUseParser.of(context.request())));
        JsonObject issued =
                new JsonObject().put("ticket", ticket).put("expiresIn", StreamTicketService.LIFETIME.toSeconds());
        ApiResponse.json(201, issued.toBuffer()).send(context);
    }
}
