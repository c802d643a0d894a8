package health.countersign.platform.auth;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The OAuth sign-in configuration that the service sends to its web pages, where the script {@code access.js} reads it.
 */
public record BrowserSignInConfiguration(
        URI authorize, URI token, String client, String scope, Optional<URI> endSession, Duration idleTimeout) {
    private static final String OPENID = "openid";

    /**
     * Returns the OAuth sign-in configuration for this service's web pages. Returns empty if the pages are not
     * registered as an OAuth client with any token issuer. Users must then enter a token by hand.
     *
     * @param defaultScope the scopes that the page requests unless the operator names others
     */
    public static Optional<BrowserSignInConfiguration> of(
            Optional<SmartConfiguration> configuration, String defaultScope) {
        return configuration
                .map(SmartConfiguration::smart)
                .flatMap(smart -> smart.pageClient()
                        .map(client -> new BrowserSignInConfiguration(
                                smart.authorizationEndpoint().orElseThrow(),
                                smart.tokenEndpoint(),
                                client,
                                scopeOf(smart, smart.pageScope().orElse(defaultScope)),
                                smart.endSessionEndpoint(),
                                smart.pageIdleTimeout())));
    }

    /**
     * Returns the OAuth scopes that the web page requests. They include {@code openid} if signing out must also end the
     * user's session at the identity provider. Ending that session requires an ID token, which is issued only with this
     * scope.
     */
    private static String scopeOf(SmartSettings smart, String scope) {
        boolean hasOpenId = List.of(scope.split(" ", -1)).contains(OPENID);
        return smart.endSessionEndpoint().isEmpty() || hasOpenId ? scope : OPENID + " " + scope;
    }

    public JsonObject toJson() {
        JsonObject tree = new JsonObject()
                .put("authorize", authorize.toString())
                .put("token", token.toString())
                .put("client", client)
                .put("scope", scope)
                .put("idleMillis", idleTimeout.toMillis());
        endSession.ifPresent(endpoint -> tree.put("endSession", endpoint.toString()));
        return tree;
    }

    /** Returns the origin of the token endpoint, to which the page must be allowed to connect. */
    public String tokenOrigin() {
        return origin(token);
    }

    /** Returns the scheme, host and port of a URL. */
    public static String origin(URI address) {
        return address.getScheme() + "://" + address.getRawAuthority();
    }
}
