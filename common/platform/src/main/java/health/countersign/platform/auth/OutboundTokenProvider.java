package health.countersign.platform.auth;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.platform.auth.PeerServiceCallSettings.Oauth;
import health.countersign.platform.client.BoundedHttpClient;
import health.countersign.platform.client.BoundedHttpClient.Reply;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains and caches tokens for calls to the services of other organizations. A token is replaced with a new one when
 * half of its lifetime has passed.
 */
public final class OutboundTokenProvider {
    private static final Logger LOG = LoggerFactory.getLogger(OutboundTokenProvider.class);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
    private static final Duration DEFAULT_LIFETIME = Duration.ofMinutes(1);
    private static final JsonLimits LIMITS = JsonLimits.ofBytes(64 * 1024);

    private final Vertx vertx;
    private final Optional<MemberUrlAndTokenKeyRegistry> endpoints;
    private final Participant self;
    private final PeerServiceCallSettings settings;
    private final InstantSource clock;
    private final String scope;
    private final BoundedHttpClient client;
    private final Map<OrganizationId, CachedToken> cache = new HashMap<>();
    private final Map<OrganizationId, Instant> nextWarnings = new HashMap<>();
    private long version;

    private record CachedToken(Future<String> token, Instant until) {
        boolean isUsable(Instant now) {
            return !token.failed() && now.isBefore(until);
        }
    }

    /**
     * Creates a token provider that follows key rotations. When this organization publishes a new token signing key to
     * the consortium, the provider switches to that key.
     *
     * @param scope the scope of every token
     */
    public OutboundTokenProvider(Vertx vertx, PeerServiceCallDependencies outbound, String scope) {
        this(
                vertx,
                outbound.settings(),
                Optional.of(outbound.endpoints()),
                Participant.of(outbound.endpoints().self()),
                outbound.clock(),
                scope);
    }

    /**
     * Creates a token provider for a program that only calls its own organization's service. The provider always uses
     * the configured credentials, even after the organization has rotated its token signing key.
     */
    public OutboundTokenProvider(
            Vertx vertx, PeerServiceCallSettings settings, OrganizationId self, InstantSource clock, String scope) {
        this(vertx, settings, Participant.of(self), clock, scope);
    }

    /** Creates a token provider for a program that calls its own organization's service, possibly for one site. */
    public OutboundTokenProvider(
            Vertx vertx, PeerServiceCallSettings settings, Participant self, InstantSource clock, String scope) {
        this(vertx, settings, Optional.empty(), self, clock, scope);
    }

    private OutboundTokenProvider(
            Vertx vertx,
            PeerServiceCallSettings settings,
            Optional<MemberUrlAndTokenKeyRegistry> endpoints,
            Participant self,
            InstantSource clock,
            String scope) {
        this.vertx = vertx;
        this.endpoints = endpoints;
        this.self = self;
        this.settings = settings;
        this.clock = clock;
        this.scope = scope;
        this.client = new BoundedHttpClient(vertx, settings.timeout(), LIMITS.bytes());
    }

    /**
     * Returns an access token for calling the given organization's service. Concurrent callers share one token request.
     */
    public Future<String> tokenFor(OrganizationId service) {
        long inForce = endpoints.map(MemberUrlAndTokenKeyRegistry::version).orElse(0L);
        if (version != inForce) {
            version = inForce;
            // Discard the cached tokens, because the key that signed them may have been rotated in the new version of
            // the consortium document.
            cache.clear();
        }
        Instant now = clock.instant();
        CachedToken last = cache.get(service);
        if (last == null || !last.isUsable(now)) {
            last = new CachedToken(fetch(service), now.plus(settings.timeout()));
            cache.put(service, last);
        }
        return last.token();
    }

    /** Discards a token that the service rejected, so that the next call obtains a new one. */
    public void invalidate(OrganizationId service) {
        cache.remove(service);
    }

    private Future<String> fetch(OrganizationId service) {
        String audience = settings.audienceOf(service);
        return settings.oauth()
                .map(oauth -> client.post(oauth.tokenUriFor(service).toString(), headers(oauth), form(oauth, audience))
                        .compose(reply -> read(service, oauth, reply))
                        .andThen(result -> logOutcome(service, result)))
                .orElseGet(() -> vertx.executeBlocking(() -> issue(audience)).map(token -> {
                    cacheToken(service, token, LocalTokenIssuer.TOKEN_LIFETIME);
                    return token;
                }));
    }

    private String issue(String audience) throws IOException {
        PeerServiceCallSettings.Local local = settings.local().orElseThrow();
        if (!Files.exists(local.key())) {
            throw new IOException("the issuer key file " + local.key() + " does not exist");
        }
        return issuer(local)
                .withUserClaims(self.site()
                        .map(site -> Map.of(SiteScopes.CLAIM, site.name()))
                        .orElse(Map.of()))
                .issue(audience, self.member(), self.member() + "-service", Set.of(scope));
    }

    /**
     * Returns a token issuer that signs with this organization's current private key.
     *
     * <p>The current key is the one whose public key the organization has published in the consortium document. After a
     * key rotation, it is stored next to the configured key file, in a file named {@code <key file name>.<suffix>}. If
     * the organization has published no key, the configured key file is used.
     */
    private LocalTokenIssuer issuer(PeerServiceCallSettings.Local local) throws IOException {
        Set<String> keyIds = endpoints
                .flatMap(members -> members.tokenKeys(self.member()))
                .map(Map::keySet)
                .orElse(Set.of());
        for (Path file : keyIds.isEmpty() ? List.<Path>of() : rotatedKeyFiles(local.key())) {
            LocalTokenIssuer issuer = LocalTokenIssuer.loadOrCreate(file, local.issuer(), clock);
            if (keyIds.contains(issuer.keyId())) {
                return issuer;
            }
        }
        return LocalTokenIssuer.loadOrCreate(local.key(), local.issuer(), clock);
    }

    private static List<Path> rotatedKeyFiles(Path first) throws IOException {
        String prefix = first.getFileName() + ".";
        try (Stream<Path> files = Files.list(first.toAbsolutePath().getParent())) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .filter(Files::isRegularFile)
                    .toList();
        }
    }

    private static Map<String, String> headers(Oauth oauth) {
        String credentials = urlEncode(oauth.clientId()) + ":"
                + urlEncode(oauth.clientSecret().reveal());
        return Map.of(
                "authorization",
                "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.US_ASCII)),
                "content-type",
                "application/x-www-form-urlencoded",
                "accept",
                "application/json");
    }

    private Buffer form(Oauth oauth, String audience) {
        return Buffer.buffer("grant_type=client_credentials&scope=%s&audience=%s"
                .formatted(urlEncode(oauth.requestedScope(scope, audience)), urlEncode(audience)));
    }

    private Future<String> read(OrganizationId service, Oauth oauth, Reply reply) {
        if (reply.status() != 200) {
            return Future.failedFuture(
                    "the identity provider responded with HTTP status " + reply.status() + describeError(oauth, reply));
        }
        try {
            if (StrictJson.read(reply.body().getBytes(), LIMITS) instanceof Map<?, ?> body
                    && body.get("access_token") instanceof String token) {
                if (!self.site().stream().allMatch(site -> namesSite(token, site))) {
                    return Future.failedFuture("the identity provider's token lacks the claim %s for the site %s"
                            .formatted(SiteScopes.CLAIM, self));
                }
                Duration lifetime =
                        body.get("expires_in") instanceof Long seconds ? Duration.ofSeconds(seconds) : DEFAULT_LIFETIME;
                cacheToken(service, token, lifetime);
                return Future.succeededFuture(token);
            }
        } catch (MalformedJsonException e) {
            return Future.failedFuture(e);
        }
        return Future.failedFuture("the identity provider's response contains no access token");
    }

    /** With the wrong client, a site's program would read and write as the host or as another site. */
    private static boolean namesSite(String token, SiteId site) {
        try {
            return UnverifiedJwt.parse(token).singleValue(SiteScopes.CLAIM).equals(Optional.of(site.name()));
        } catch (TokenException _) {
            return false;
        }
    }

    /** Returns the error code and description (RFC 6749, 5.2), or an empty string if the response has neither. */
    private static String describeError(Oauth oauth, Reply reply) {
        try {
            if (!(StrictJson.read(reply.body().getBytes(), LIMITS) instanceof Map<?, ?> body)) {
                return "";
            }
            // The fields errorCode and errorSummary are Okta's, for errors such as an unknown authorization server.
            String error = Stream.of("error", "error_description", "errorCode", "errorSummary")
                    .filter(field -> body.get(field) instanceof String)
                    .map(field -> ": " + body.get(field))
                    .collect(Collectors.joining());
            String secret = oauth.clientSecret().reveal();
            return CrossOrganizationHttpClient.truncate(error.replace(secret, "***")
                    .replace(urlEncode(secret), "***")
                    .replaceAll("\\p{Cntrl}+", " "));
        } catch (MalformedJsonException notJson) {
            return "";
        }
    }

    /** Logs a failed token request. Callers retry, so a lasting failure is logged only once per interval. */
    private void logOutcome(OrganizationId service, AsyncResult<String> result) {
        Instant now = clock.instant();
        if (result.succeeded()) {
            nextWarnings.remove(service);
        } else if (!now.isBefore(nextWarnings.getOrDefault(service, now))) {
            nextWarnings.put(service, now.plus(WARNING_INTERVAL));
            LOG.atWarn()
                    .addKeyValue("target", service)
                    .addKeyValue("scope", scope)
                    .addKeyValue("failure", result.cause().getMessage())
                    .log("failed to obtain an access token from the identity provider");
        }
    }

    private void cacheToken(OrganizationId service, String token, Duration lifetime) {
        cache.put(
                service,
                new CachedToken(Future.succeededFuture(token), clock.instant().plus(lifetime.dividedBy(2))));
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
