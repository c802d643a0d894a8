package health.countersign.lab.signin;

import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.http.AnyOriginCorsHandler;
import health.countersign.platform.http.WebFile;
import health.countersign.platform.settings.Secret;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;

/** Assembles the endpoints of the local identity provider. */
public final class SignInRoutes {
    private final SmartClients clients;
    private final SignInAddresses addresses;
    private final BrowserSession session;
    private final PersonLookup people;
    private final AppTokenIssuer appTokens;
    private final AuthorizationEndpoint authorization;
    private final TokenEndpoint token;

    /**
     * Creates the endpoints.
     *
     * @param key the secret from which sign-in links are derived, which stays the same across restarts
     * @param address supplies the provider's address after its server has started
     */
    public SignInRoutes(
            Vertx vertx,
            LocalKeyTokenIssuer tokens,
            Secret key,
            SmartClients clients,
            Supplier<URI> address,
            InstantSource clock) {
        SignInSecret secret = new SignInSecret(key);
        AuthorizationCodes codes = new AuthorizationCodes(clock);
        this.clients = clients;
        this.addresses = new SignInAddresses(address);
        this.session = new BrowserSession(secret, addresses);
        this.people = new PersonLookup(vertx, addresses, tokens);
        this.appTokens = new AppTokenIssuer(addresses, clock);
        this.authorization = new AuthorizationEndpoint(session, addresses, clients, codes, people, clock);
        PageTokenIssuer pageTokens = new PageTokenIssuer(vertx, tokens, secret, addresses, people);
        this.token = new TokenEndpoint(
                addresses, codes, new ClientAuthenticator(clients, clock), pageTokens, appTokens, clock);
    }

    public void mount(Router router) {
        router.get("/enter/:organization").handler(session::enter);
        router.get("/logout").handler(session::logout);
        authorization.mount(router);
        router.route("/token*").handler(this::allowKnownOrigins);
        router.post("/token").handler(token);
        // A backend service does not name an audience, so each organization has its own token endpoint.
        router.post("/token/:organization").handler(token);
        router.route("/.well-known/*").handler(new AnyOriginCorsHandler());
        router.get("/.well-known/openid-configuration").handler(context -> context.json(openIdConfiguration()));
        router.get("/.well-known/jwks.json").respond(context -> context.vertx().executeBlocking(appTokens::keySet));
        router.get("/colors.css").handler(WebFile.read("/health/countersign/platform/http/page/colors.css")::send);
        router.get("/approval.css").handler(WebFile.read("/health/countersign/lab/signin/approval.css")::send);
    }

    /** Registers the addresses of the organizations' services and of the dashboard. */
    public void register(Map<OrganizationId, URI> services, URI dashboard) {
        addresses.register(services, dashboard);
    }

    /**
     * Returns a link that starts a session in the browser.
     *
     * @param parameters the optional parameters {@code page} (only {@code dashboard}), {@code patient} (the ID of the
     *     Patient to sign in as), {@code site} (the site to work for) and {@code query} (the query of the record page)
     */
    public URI link(OrganizationId organization, Map<String, String> parameters) {
        return session.link(organization, parameters);
    }

    public Future<Void> close() {
        return people.close();
    }

    /** Lets only the consortium's pages and the registered apps read token responses in a browser. */
    private void allowKnownOrigins(RoutingContext context) {
        String origin = context.request().getHeader("origin");
        if (origin != null && (addresses.isPageOrigin(origin) || clients.hasOrigin(origin))) {
            context.response()
                    .putHeader("access-control-allow-origin", origin)
                    .putHeader("access-control-allow-credentials", "true")
                    .putHeader("access-control-allow-headers", "authorization, content-type");
        }
        if (context.request().method().equals(HttpMethod.OPTIONS)) {
            context.response().setStatusCode(204).end();
        } else {
            context.next();
        }
    }

    /** Returns the document with which apps verify ID tokens (OpenID Connect Discovery 1.0). */
    private JsonObject openIdConfiguration() {
        URI issuer = addresses.provider();
        return new JsonObject()
                .put("issuer", issuer.toString())
                .put("authorization_endpoint", issuer + "/authorize")
                .put("token_endpoint", issuer + "/token")
                .put("jwks_uri", issuer + "/.well-known/jwks.json")
                .put("response_types_supported", JsonArray.of("code"))
                .put("subject_types_supported", JsonArray.of("public"))
                .put("id_token_signing_alg_values_supported", JsonArray.of("RS256"))
                .put("token_endpoint_auth_methods_supported", JsonArray.of("none", "private_key_jwt"))
                .put("token_endpoint_auth_signing_alg_values_supported", JsonArray.of("RS384", "ES384"))
                .put("code_challenge_methods_supported", JsonArray.of("S256"));
    }
}
