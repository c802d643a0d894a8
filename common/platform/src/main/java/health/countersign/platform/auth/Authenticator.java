package health.countersign.platform.auth;

import static health.countersign.platform.auth.TokenException.require;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.platform.auth.AuthSettings.Issuer;
import health.countersign.platform.auth.TokenException.Reason;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates bearer tokens (RFC 7519, signed according to RFC 7515) and identifies their callers. Signatures are
 * verified only with the known keys of trusted issuers. If a token names a location from which to fetch its key, that
 * location is ignored. When in doubt, the token is rejected.
 */
public final class Authenticator {
    /**
     * How long a verified token is cached. After this time the token is verified again, because the issuer may have
     * revoked the signing key.
     */
    private static final Duration MAX_CACHE_AGE = Duration.ofMinutes(10);

    /** Enough for several users at each of 2,000 sites. */
    private static final int CACHE_SIZE = 10_000;

    /**
     * The suffix of the {@code iss} claim in access tokens that an organization's service signs itself, without an
     * identity provider. For example, the service of hospital-a uses {@code hospital-a-service} as its {@code iss}
     * claim.
     */
    private static final String SERVICE_SUFFIX = "-service";

    /**
     * The maximum accepted lifetime of an access token that another organization's service signed itself. This default
     * applies if our settings do not list that service as a token issuer.
     */
    private static final Duration DEFAULT_MAX_LIFETIME = Duration.ofHours(2);

    /** An issuer and its keys. */
    private record TrustedIssuer(Issuer issuer, JwksCache keys) {}

    /**
     * The cached identity of the caller behind a verified token.
     *
     * @param until the time at which this cache entry expires
     * @param version the consortium's version at the time of verification; the entry also expires when the version
     *     changes
     */
    private record CachedCaller(Caller caller, Instant until, long version) {}

    private final String audience;
    private final InstantSource clock;
    private final Map<String, TrustedIssuer> issuers = new HashMap<>();
    private final Map<String, CachedCaller> cache = BoundedMap.lru(CACHE_SIZE);
    private volatile Optional<MemberUrlAndTokenKeyRegistry> endpoints = Optional.empty();

    private Authenticator(Vertx vertx, AuthSettings settings, InstantSource clock) {
        this.audience = settings.audience();
        this.clock = clock;
        settings.issuers()
                .values()
                .forEach(issuer ->
                        issuers.put(issuer.issuer(), new TrustedIssuer(issuer, createKeyCache(vertx, issuer, clock))));
    }

    /**
     * Creates the cache for a token issuer's public keys. If the issuer removes a key, the effect depends on where the
     * keys are read from:
     *
     * <ul>
     *   <li>From a file: the removed key is revoked at once.
     *   <li>From a URL: the removal is treated as a routine rotation, and the key stays valid for the maximum token
     *       lifetime.
     * </ul>
     */
    private static JwksCache createKeyCache(Vertx vertx, Issuer issuer, InstantSource clock) {
        Duration grace = issuer.jwks().isPresent() ? Duration.ZERO : issuer.maxLifetime();
        return new JwksCache(vertx, clock, issuer.keyLocation(), grace);
    }

    /**
     * Creates an authenticator and loads the keys of all issuers. Fails if a key file cannot be read. Keys from a URL
     * are fetched in the background, so that one unavailable issuer cannot block all authentication.
     */
    public static Future<Authenticator> open(Vertx vertx, AuthSettings settings, InstantSource clock) {
        Authenticator authenticator = new Authenticator(vertx, settings, clock);
        List<Future<Void>> files = new ArrayList<>();
        authenticator.issuers.values().forEach(trustedIssuer -> {
            Future<Void> read = trustedIssuer.keys().read();
            if (trustedIssuer.issuer().jwks().isPresent()) {
                files.add(read);
            }
        });
        return Future.all(files).map(authenticator);
    }

    /**
     * Connects this authenticator to the registry of current consortium members. From then on, the authenticator trusts
     * the token keys that members publish, and rejects organizations that have left.
     */
    public void followAmendments(MemberUrlAndTokenKeyRegistry members) {
        endpoints = Optional.of(members);
    }

    /**
     * Checks that the public keys of all token issuers can be loaded. If an issuer's keys cannot be loaded, the future
     * fails, and callers with tokens from that issuer may be rejected.
     */
    public Future<Void> available() {
        return Future.join(issuers.values().stream()
                        .map(trustedIssuer -> trustedIssuer.keys().available())
                        .toList())
                .mapEmpty();
    }

    /** Returns the caller that the token identifies. Fails with {@link TokenException} if the token is invalid. */
    public Future<Caller> authenticate(String token) {
        long version = endpoints.map(MemberUrlAndTokenKeyRegistry::version).orElse(0L);
        Optional<CachedCaller> cached = findCached(token).filter(seen -> seen.version() == version);
        if (cached.isPresent()) {
            return Future.succeededFuture(cached.get().caller().at(clock.instant()));
        }
        return Future.succeededFuture(token).map(UnverifiedJwt::parse).compose(parsed -> {
            Instant expiry = callerExpiry(parsed);
            Future<Caller> verified = authenticateService(parsed)
                    .map(Future::succeededFuture)
                    .orElseGet(() -> authenticatePinned(parsed));
            return verified.map(caller -> {
                require(!hasLeft(caller.organization()), Reason.LEFT);
                cacheCaller(token, caller, expiry, version);
                return caller;
            });
        });
    }

    /** Returns whether a token that {@link #authenticate} has accepted names a person instead of an application. */
    public static boolean isForPerson(String token) {
        return UnverifiedJwt.parse(token).isForPerson();
    }

    /**
     * Returns the id of the Patient that an accepted token names as its user. Returns empty for a token with the claim
     * {@code guardian_of}, whose user is a guardian in any case.
     */
    public static Optional<String> userPatient(String token) {
        UnverifiedJwt parsed = UnverifiedJwt.parse(token);
        return TokenUser.of(parsed)
                .patient()
                .filter(id -> parsed.guardianships().isEmpty());
    }

    private Future<Caller> authenticatePinned(UnverifiedJwt token) {
        TrustedIssuer trustedIssuer = issuer(token);
        requireCurrent(token, Optional.of(trustedIssuer.issuer()));
        Caller caller = caller(token, organization(token, trustedIssuer.issuer()), Optional.of(trustedIssuer.issuer()));
        return verify(token, trustedIssuer.keys()).map(caller);
    }

    /**
     * Authenticates a token that was issued by another organization's service, and not by an identity provider. The
     * token is verified with the keys that the issuing organization has published. Returns empty in any of these cases:
     *
     * <ul>
     *   <li>That organization has published no keys.
     *   <li>The token comes from our own organization.
     *   <li>Our settings list the token's issuer, but do not restrict it to that one organization.
     * </ul>
     */
    private Optional<Caller> authenticateService(UnverifiedJwt token) {
        String name = token.claim("iss").orElse("");
        Optional<Issuer> configured = Optional.ofNullable(issuers.get(name)).map(TrustedIssuer::issuer);
        return endpoints.flatMap(members -> serviceOf(name)
                .filter(id -> !id.equals(members.self()))
                .filter(id -> configured.isEmpty()
                        || configured.get().soleOrganization().equals(Optional.of(id)))
                .flatMap(id -> members.tokenKeys(id).map(keys -> {
                    requireCurrent(token, configured);
                    require(token.singleValue("organization").equals(Optional.of(id.value())), Reason.ORGANIZATION);
                    require(keys.containsKey(token.keyId()), Reason.UNKNOWN_KEY);
                    token.verify(keys.get(token.keyId()));
                    return caller(token, id, Optional.empty());
                })));
    }

    private static Optional<OrganizationId> serviceOf(String issuer) {
        try {
            return Optional.of(issuer)
                    .filter(name -> name.endsWith(SERVICE_SUFFIX))
                    .map(name -> new OrganizationId(name.substring(0, name.length() - SERVICE_SUFFIX.length())));
        } catch (IllegalArgumentException noOrganization) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the organization has left the consortium. Always false for this service's own organization, so
     * that a former member can still read from its own service.
     */
    private boolean hasLeft(OrganizationId organization) {
        return endpoints
                .filter(members -> !members.self().equals(organization) && members.hasLeft(organization))
                .isPresent();
    }

    private static Future<Void> verify(UnverifiedJwt token, JwksCache keys) {
        return keys.find(token.keyId()).map(key -> {
            token.verify(
                    key.orElseThrow(() -> new TokenException(keys.isLoaded() ? Reason.UNKNOWN_KEY : Reason.KEYS_AWAY)));
            return null;
        });
    }

    private Caller caller(UnverifiedJwt token, OrganizationId organization, Optional<Issuer> issuer) {
        Instant now = clock.instant();
        Optional<String> launchPatient = token.claim("patient");
        Set<String> scopes = token.scopes(issuer.flatMap(Issuer::scopeClaim));
        String subject = token.subject(issuer.flatMap(Issuer::subjectClaim));
        if (token.claims().containsKey(SiteScopes.CLAIM)) {
            return Caller.ofSite(site(token, organization), scopes, subject, now);
        }
        CallerRole role = token.guardianships().isPresent()
                ? CallerRole.GUARDIAN
                : TokenUser.of(token).role(launchPatient, Caller.hasStaffScope(scopes));
        Optional<Set<String>> guardianOf = token.guardianships()
                .map(all -> all.stream()
                        .filter(guardianship -> now.isBefore(guardianship.until()))
                        .map(Guardianship::patient)
                        .collect(Collectors.toSet()))
                .or(() -> Optional.of(launchPatient.map(Set::of).orElse(Set.of())))
                .filter(patients -> role == CallerRole.GUARDIAN);
        Caller caller = new Caller(
                organization,
                scopes,
                subject,
                // In a guardian's token, the patient claim must not make the guardian a patient.
                launchPatient.filter(id -> guardianOf.isEmpty()),
                guardianOf,
                role,
                Optional.empty(),
                now);
        // SMART also grants user/ scopes to patients, but here those scopes would reach every patient's record.
        return caller.isPatient() ? caller.asPatient(launchPatient.orElseThrow()) : caller;
    }

    private static SiteId site(UnverifiedJwt token, OrganizationId host) {
        return token.singleValue(SiteScopes.CLAIM)
                .flatMap(name -> SiteId.parse(host + "/" + name))
                .orElseThrow(() -> new TokenException(Reason.ORGANIZATION));
    }

    /** Returns the time at which the token expires or the next of its guardianships ends, whichever is earlier. */
    private Instant callerExpiry(UnverifiedJwt token) {
        Instant now = clock.instant();
        Stream<Instant> ends =
                token.guardianships().stream().flatMap(List::stream).map(Guardianship::until);
        return Stream.concat(token.time("exp").stream(), ends)
                .filter(now::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(now);
    }

    /** Requires an access token that is addressed to this service and is currently valid. */
    private void requireCurrent(UnverifiedJwt token, Optional<Issuer> issuer) {
        require(token.isAccessToken(), Reason.ID_TOKEN);
        Duration maxLifetime = issuer.map(Issuer::maxLifetime).orElse(DEFAULT_MAX_LIFETIME);
        token.requireCurrent(issuer.flatMap(Issuer::audience).orElse(audience), maxLifetime, clock.instant());
    }

    private static OrganizationId organization(UnverifiedJwt token, Issuer issuer) {
        if (issuer.organization().isPresent()) {
            return issuer.organization().get();
        }
        try {
            OrganizationId organization = token.singleValue(issuer.organizationClaim())
                    .map(OrganizationId::new)
                    .orElseThrow(() -> new TokenException(Reason.ORGANIZATION));
            require(issuer.mayIssueFor(organization), Reason.ORGANIZATION);
            return organization;
        } catch (IllegalArgumentException e) {
            throw new TokenException(Reason.ORGANIZATION);
        }
    }

    private TrustedIssuer issuer(UnverifiedJwt token) {
        TrustedIssuer trustedIssuer = issuers.get(token.claim("iss").orElse(""));
        require(trustedIssuer != null, Reason.UNKNOWN_ISSUER);
        return trustedIssuer;
    }

    private Optional<CachedCaller> findCached(String token) {
        synchronized (cache) {
            return Optional.ofNullable(cache.get(token))
                    .filter(cached -> clock.instant().isBefore(cached.until()));
        }
    }

    private void cacheCaller(String token, Caller caller, Instant expiry, long version) {
        Instant cacheLimit = clock.instant().plus(MAX_CACHE_AGE);
        synchronized (cache) {
            cache.put(token, new CachedCaller(caller, expiry.isBefore(cacheLimit) ? expiry : cacheLimit, version));
        }
    }
}
