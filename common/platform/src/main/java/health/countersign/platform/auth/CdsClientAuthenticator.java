package health.countersign.platform.auth;

import static health.countersign.platform.auth.TokenException.require;

import com.nimbusds.jose.JWSAlgorithm;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.CdsHooksSettings.Client;
import health.countersign.platform.auth.TokenException.Reason;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.security.Provider;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Validates the JWTs of CDS clients (CDS Hooks 2.0, "Trusting CDS Clients"). Keys come only from the configured
 * location, so the header {@code jku} has no effect. An instance accepts each JWT once.
 */
public final class CdsClientAuthenticator {
    /** The specification recommends ES384 and RS384, and forbids {@code none} and symmetric algorithms. */
    private static final List<JWSAlgorithm> ALGORITHMS = List.of(
            JWSAlgorithm.ES384,
            JWSAlgorithm.RS384,
            JWSAlgorithm.ES256,
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS512,
            JWSAlgorithm.EdDSA);

    private static final int MAX_UNEXPIRED_JWTS = 200_000;

    private record TrustedClient(String name, Client settings, JwksCache keys, JwtReplayGuard replays) {}

    private final Vertx vertx;
    private final CdsHooksSettings settings;
    private final OrganizationId organization;
    private final InstantSource clock;
    private final Optional<Provider> ecdsaProvider;
    private final Map<String, TrustedClient> byIssuer = new HashMap<>();

    private CdsClientAuthenticator(
            Vertx vertx,
            CdsHooksSettings settings,
            OrganizationId organization,
            InstantSource clock,
            Optional<Provider> ecdsaProvider) {
        this.vertx = vertx;
        this.settings = settings;
        this.organization = organization;
        this.clock = clock;
        this.ecdsaProvider = ecdsaProvider;
    }

    /**
     * Creates an authenticator and loads the keys of all clients. Fails if a key file cannot be read. Keys from a URL
     * are fetched in the background.
     *
     * @param organization the organization for which all clients act
     * @param ecdsaProvider a provider that verifies ECDSA faster than the JDK's, if there is one
     */
    public static Future<CdsClientAuthenticator> open(
            Vertx vertx,
            CdsHooksSettings settings,
            OrganizationId organization,
            InstantSource clock,
            Optional<Provider> ecdsaProvider) {
        CdsClientAuthenticator authenticator =
                new CdsClientAuthenticator(vertx, settings, organization, clock, ecdsaProvider);
        List<Future<Void>> files = new ArrayList<>();
        settings.clients().forEach((name, client) -> files.add(authenticator.trust(name, client)));
        return Future.all(files).map(authenticator);
    }

    private Future<Void> trust(String name, Client client) {
        boolean isFile = client.jwks().isPresent();
        String location = isFile
                ? client.jwks().orElseThrow().toString()
                : client.jwksUri().orElseThrow().toString();
        JwksCache keys =
                new JwksCache(vertx, clock, location, isFile ? Duration.ZERO : client.maxLifetime(), ALGORITHMS);
        byIssuer.put(client.issuer(), new TrustedClient(name, client, keys, new JwtReplayGuard(MAX_UNEXPIRED_JWTS)));
        Future<Void> loaded = keys.read();
        return isFile ? loaded : Future.succeededFuture();
    }

    public CdsHooksSettings settings() {
        return settings;
    }

    /**
     * Returns the client that signed a JWT, as a caller with the client's name and configured scopes. Fails with {@link
     * TokenException} if the JWT is invalid.
     *
     * @param path the path of the called endpoint, whose public URL must be the audience
     */
    public Future<Caller> authenticate(String jwt, String path) {
        return Future.succeededFuture(jwt)
                .map(text -> UnverifiedJwt.parse(text, ALGORITHMS))
                .compose(token -> {
                    TrustedClient client = checkClaims(token, path);
                    // Every request has a new signature, and verifying ES384 can take milliseconds.
                    return client.keys()
                            .find(token.keyId())
                            .compose(key -> vertx.executeBlocking(() -> verify(token, client, key), false));
                });
    }

    private TrustedClient checkClaims(UnverifiedJwt token, String path) {
        TrustedClient client = byIssuer.get(token.claim("iss").orElse(""));
        require(client != null, Reason.UNKNOWN_ISSUER);
        require(token.time("iat").isPresent() && token.claim("jti").isPresent(), Reason.MALFORMED);
        token.requireCurrent(settings.urlOf(path), client.settings().maxLifetime(), clock.instant());
        Set<String> tenants = client.settings().tenants();
        // An issuer that names a tenant serves several customers, so it is never trusted for all of them.
        require(
                token.claims().get("tenant") == null
                        ? tenants.isEmpty()
                        : token.claim("tenant").filter(tenants::contains).isPresent(),
                Reason.ORGANIZATION);
        return client;
    }

    private Caller verify(UnverifiedJwt token, TrustedClient client, Optional<VerificationKey> key) {
        VerificationKey found = key.orElseThrow(
                () -> new TokenException(client.keys().isLoaded() ? Reason.UNKNOWN_KEY : Reason.KEYS_AWAY));
        token.verify(ecdsaProvider.map(found::withEcdsaProvider).orElse(found));
        client.replays()
                .recordUse(token.claim("jti").orElseThrow(), token.time("exp").orElseThrow(), clock);
        return new Caller(organization, client.settings().scopes(), client.name(), clock.instant());
    }
}
