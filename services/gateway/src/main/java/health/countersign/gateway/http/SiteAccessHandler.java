package health.countersign.gateway.http;

import health.countersign.domain.SiteId;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Admits only a site's own callers to that site's gateway. The host's callers are refused too, because their messages
 * would be stored in the site's name.
 */
public record SiteAccessHandler(SiteId site) implements Handler<RoutingContext> {
    @Override
    public void handle(RoutingContext context) {
        if (!BearerAuthHandler.site(context).equals(Optional.of(site))) {
            throw Problems.forbidden("Only callers that belong to the site " + site + " may use this gateway.");
        }
        BearerAuthHandler.enterSite(context);
        context.next();
    }
}
