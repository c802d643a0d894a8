package health.countersign.notification;

import health.countersign.domain.OrganizationId;
import health.countersign.notification.event.ReasonCodeMessageCatalog;
import health.countersign.notification.log.ConsortiumVersionTracker;
import health.countersign.notification.log.MemberActivityTracker;
import health.countersign.notification.stream.NotificationAccessPolicy;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import io.vertx.core.Handler;
import io.vertx.core.json.Json;
import io.vertx.ext.web.RoutingContext;

/**
 * Handles {@code GET /v1/consortium}, which returns the members, sections, policies and amendments. Only members may
 * call it.
 */
record ConsortiumApi(
        ConsortiumVersionTracker versions,
        NotificationAccessPolicy accessPolicy,
        ReasonCodeMessageCatalog messages,
        MemberActivityTracker activity)
        implements Handler<RoutingContext> {
    @Override
    public void handle(RoutingContext context) {
        OrganizationId caller = BearerAuthHandler.caller(context).organization();
        accessPolicy.requireMember(caller);
        ConsortiumResponseBuilder view =
                new ConsortiumResponseBuilder(versions, versions.inForce(), messages, activity);
        ApiResponse.json(200, Json.encodeToBuffer(view.of(caller))).send(context);
    }
}
