package health.countersign.notification;

import health.countersign.notification.stream.SubscriberIdentity;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.PurposeOfUse;
import io.vertx.core.Handler;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/**
 * Handles {@code POST /v1/tickets}: exchanges a bearer token for a one-time ticket, with which a browser opens one
 * notification stream.
 */
record TicketApi(Tickets tickets) implements Handler<RoutingContext> {
    @Override
    public void handle(RoutingContext context) {
        String ticket = tickets.issue(new SubscriberIdentity(
                BearerAuthHandler.caller(context, SubscriberIdentity.SCOPE), PurposeOfUse.of(context.request())));
        JsonObject issued = new JsonObject().put("ticket", ticket).put("expiresIn", Tickets.LIFETIME.toSeconds());
        ApiResponse.json(201, issued.toBuffer()).send(context);
    }
}
