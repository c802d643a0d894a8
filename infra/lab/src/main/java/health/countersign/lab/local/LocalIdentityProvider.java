package health.countersign.lab.local;

import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.lab.signin.SignInRoutes;
import health.countersign.lab.signin.SmartClients;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Secret;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.util.Map;

/**
 * Identity provider for the web pages of a local consortium and for registered SMART clients. It asks for no password.
 * The only way for a browser to sign in is to open one of the links that this class returns. The browser then stays
 * signed in until the user signs out.
 */
public final class LocalIdentityProvider {
    private final SignInRoutes routes;
    private HttpServer server;

    private LocalIdentityProvider(Vertx vertx, LocalKeyTokenIssuer tokens, Secret secret, SmartClients clients) {
        this.routes = new SignInRoutes(vertx, tokens, secret, clients, this::address, WallClock.system());
    }

    /** Starts a provider that has no SMART clients, on any free port. */
    static Future<LocalIdentityProvider> start(Vertx vertx, LocalKeyTokenIssuer tokens, Secret secret) {
        return start(vertx, tokens, secret, SmartClients.NONE, 0);
    }

    /**
     * Starts the provider on a local port.
     *
     * @param secret the secret from which the sign-in link is derived; the secret stays the same across restarts
     */
    static Future<LocalIdentityProvider> start(
            Vertx vertx, LocalKeyTokenIssuer tokens, Secret secret, SmartClients clients, int port) {
        LocalIdentityProvider identityProvider = new LocalIdentityProvider(vertx, tokens, secret, clients);
        HttpSettings settings = Settings.of(HttpSettings.class, Map.of("port", port));
        Router router = HttpServerFactory.router(vertx, settings);
        identityProvider.routes.mount(router);
        return HttpServerFactory.serve(vertx, router, settings).map(listening -> {
            identityProvider.server = listening;
            return identityProvider;
        });
    }

    Future<Void> stop() {
        return HttpServerFactory.stop(server).eventually(routes::close);
    }

    /**
     * Registers the addresses of the organizations' web pages and of the dashboard. The provider sends OAuth
     * authorization codes only to these addresses and to registered apps.
     */
    void registerPages(Map<OrganizationId, URI> addresses, URI dashboardAddress) {
        routes.register(addresses, dashboardAddress);
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.actualPort());
    }

    /** Returns a link that signs in the browser as staff and redirects to an organization's record page. */
    public URI link(OrganizationId organization) {
        return link(organization, "");
    }

    /**
     * Returns a link that signs in the browser as staff and redirects to a view of an organization's record page.
     *
     * @param query the URL-encoded query of the record page, without the question mark
     */
    public URI link(OrganizationId organization, String query) {
        return routes.link(organization, Map.of("query", query));
    }

    /**
     * Returns a link that signs in the browser as a patient and redirects to that patient's own record.
     *
     * @param patient the ID of the Patient resource
     * @param query the URL-encoded query of the record page, without the question mark; may be empty
     */
    public URI patientLink(OrganizationId organization, String patient, String query) {
        if (patient.isEmpty()) {
            throw new IllegalArgumentException("a patient's link needs the ID of a Patient resource");
        }
        return routes.link(organization, Map.of("patient", patient, "query", query));
    }

    /** Returns a link that signs in the browser as a site's staff and redirects to its host's record page. */
    public URI siteLink(SiteId site) {
        return routes.link(site.host(), Map.of("site", site.name()));
    }

    /**
     * Returns a link that signs in the browser and redirects to the dashboard, which shows the data that this
     * organization may see.
     */
    public URI dashboardLink(OrganizationId organization) {
        return routes.link(organization, Map.of("page", "dashboard"));
    }
}
