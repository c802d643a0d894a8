package health.countersign.server;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.SiteId;
import health.countersign.member.api.Capability;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.profile.SiteDirectory;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.Site;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;

/**
 * Passes the requests of a site's callers to that site's own router, which reads only the site's rows and has only the
 * {@link SiteRoutes}. They never reach the member's routes. Confined to one event loop.
 */
final class SiteRequestHandler implements Handler<RoutingContext> {
    /**
     * One router for each megabyte of the heap. Building a router takes about as long as a search, and evicting one
     * resets the count of its users' lookups.
     */
    private static final int MAX_ROUTERS = Math.clamp(Runtime.getRuntime().maxMemory() / 1_000_000, 256, 100_000);

    private final Vertx vertx;
    private final SharedApiDependencies member;
    private final List<Capability> capabilities;
    private final Map<Site, Router> routers = BoundedMap.lru(MAX_ROUTERS);

    SiteRequestHandler(Vertx vertx, SharedApiDependencies member, List<Capability> capabilities) {
        this.vertx = vertx;
        this.member = member;
        this.capabilities = capabilities;
    }

    @Override
    public void handle(RoutingContext context) {
        BearerAuthHandler.site(context).ifPresentOrElse(site -> route(context, site), context::next);
    }

    private void route(RoutingContext context, SiteId id) {
        BearerAuthHandler.ownCaller(
                BearerAuthHandler.caller(context), member.self().id());
        member.store()
                .read(session -> new SiteDirectory(session).findActive(id))
                .map(site -> site.orElseThrow(() -> Problems.forbidden(
                        "%s has no active site '%s'. Ask its operator to add or to activate the site."
                                .formatted(id.host(), id.name()))))
                .map(site -> routers.computeIfAbsent(site, this::createRouter))
                .onSuccess(router -> {
                    BearerAuthHandler.enterSite(context);
                    router.handleContext(context);
                })
                .onFailure(context::fail);
    }

    private Router createRouter(Site site) {
        SharedApiDependencies dependencies = member.forSite(site);
        return SiteRoutes.create(
                vertx, router -> capabilities.forEach(capability -> capability.mountForSite(router, dependencies)));
    }
}
