package health.countersign.server;

import health.countersign.platform.http.Problems;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The routes that accept a site's token. Add a route only together with its case in {@code SiteIsolationIT}. */
final class SiteRoutes {
    /** Each line has the methods and the path of a route. */
    static final Set<String> ISOLATED = parse("""
            GET /v1/catalogue
            GET POST /v1/cards
            GET /v1/cards/:card
            POST /v1/cards/:card/changes
            GET /v1/cards/:card/changed
            GET /v1/cards/:card/history
            GET /v1/cards/:card/proposals
            GET /v1/cards/:card/proof
            GET /v1/cards/:card/changes/:change/proof
            GET /v1/cards/:card/lane
            GET /v1/cards/:card/reads
            GET /v1/cards/:card/holders
            GET /v1/cards/:card/emergencies
            GET POST /v1/cards/:card/chart
            GET /v1/cards/:card/chart/history
            GET POST /v1/cards/:card/warnings
            POST /v1/cards/:card/lookups
            POST /v1/cards/:card/import-gaps
            POST /v1/cards/:card/import-gaps/dismissal
            POST /v1/readings
            GET DELETE /v1/proposals/:change
            GET /v1/proposals/:change/signatures
            GET /v1/possible-duplicates
            POST /v1/possible-duplicates/decisions
            POST /fhir
            GET POST PUT PATCH /fhir/:type
            POST /fhir/:type/_search
            GET PUT PATCH /fhir/:type/:id
            GET /fhir/:type/:id/_history
            GET /fhir/:type/:id/_history/:version
            GET POST /fhir/:type/:id/$meta
            POST /fhir/:type/$validate
            GET /fhir/_async/:change
            POST /fhir/Binary
            GET /fhir/Binary/:id
            POST /fhir/Patient/$match
            GET POST /fhir/Patient/:id/$everything
            GET POST /fhir/Patient/:id/$summary
            GET POST /fhir/Patient/$summary
            GET POST /fhir/Observation/$lastn
            """);

    /** The routes for billing, whose cases are in {@code SiteClaimsIT}. */
    static final Set<String> BILLING = parse("""
            GET /v1/cards/:card/accounts
            GET /v1/cards/:card/authorizations
            GET /v1/cards/:card/visits
            GET /v1/cards/:card/changes/:change/cited-care
            GET /v1/receivables
            GET /v1/unbilled-visits
            GET /v1/authorizations
            GET /v1/authorizations/report
            POST /fhir/Claim/$submit
            POST /fhir/Claim/$inquire
            GET /fhir/Claim/:id/$pas-request
            GET /fhir/ClaimResponse/:id/$pas-response
            POST /fhir/CoverageEligibilityRequest/$submit
            """);

    /** The generic FHIR routes would report that there are no such resources, although a site only cannot see them. */
    private static final String OTHER_RESOURCES =
            "/fhir/(?:AuditEvent|Group|Subscription|_export|(?:\\$|%24)export)(?:/.*)?";

    private SiteRoutes() {}

    private static Set<String> parse(String routes) {
        return routes.lines()
                .map(line -> List.of(line.split(" ")))
                .flatMap(words ->
                        words.subList(0, words.size() - 1).stream().map(method -> method + " " + words.getLast()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns a router that has the isolated ones of some routes, and refuses all other requests. */
    static Router create(Vertx vertx, Consumer<Router> routes) {
        Router router = Router.router(vertx);
        router.routeWithRegex(OTHER_RESOURCES).handler(SiteRoutes::refuse);
        routes.accept(router);
        // A route without methods only rejects requests or passes them on.
        router.getRoutes().stream()
                .filter(route -> route.methods() != null && !isIsolated(route))
                .forEach(Route::remove);
        router.route().handler(SiteRoutes::refuse);
        return router;
    }

    private static boolean isIsolated(Route route) {
        return route.methods().stream()
                .map(method -> method + " " + route.getPath().replace("%24", "$"))
                .allMatch(name -> ISOLATED.contains(name) || BILLING.contains(name));
    }

    private static void refuse(RoutingContext context) {
        context.fail(Problems.forbidden("This route is not available to sites."));
    }
}
