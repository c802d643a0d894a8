package health.countersign.platform.auth;

import com.nimbusds.jose.Header;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObject;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import health.countersign.platform.auth.TokenException.Reason;
import java.text.ParseException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A parsed JWT in compact serialization whose signature and claims are not yet verified. */
record UnverifiedJwt(JWSObject jws, Map<String, Object> claims) {
    /** The tolerated clock skew: how far an issuer's clock may be ahead of ours. */
    private static final Duration LEEWAY = Duration.ofMinutes(1);

    private static final int MAX_CHARACTERS = 16 * 1024;
    private static final Set<JOSEObjectType> TYPES = Set.of(JOSEObjectType.JWT, new JOSEObjectType("application/jwt"));

    /** The values of the JWT {@code typ} header that mark an access token (RFC 9068). */
    private static final Set<JOSEObjectType> ACCESS_TYPES =
            Set.of(new JOSEObjectType("at+jwt"), new JOSEObjectType("application/at+jwt"));

    /**
     * The names of the claims in which the identity providers Keycloak and Cognito state what kind of token a JWT is.
     * {@link #ACCESS_KINDS} lists the values of these claims that indicate an access token.
     */
    private static final List<String> KIND_CLAIMS = List.of("typ", "token_use");

    private static final Set<String> ACCESS_KINDS = Set.of("Bearer", "DPoP", "access");

    /**
     * The claims that mark a JWT as an ID token or a logout token. Older Keycloak versions also put {@code nonce} in
     * access tokens. Those access tokens are still accepted, because their {@code typ} claim shows what they are.
     */
    private static final Set<String> LOGIN_CLAIMS = Set.of("nonce", "at_hash", "c_hash", "s_hash", "events");

    /**
     * The claims that only access tokens have. These claims hold either the token's scopes or the id of the client that
     * obtained the token.
     */
    private static final Set<String> ACCESS_CLAIMS = Set.of("scope", "scp", "client_id", "cid", "appid");

    /**
     * The names of the JWT claims that can hold scopes, in order of preference. Only the first of these claims that a
     * token has is used. If the claims were combined, the user's roles could give an app more scopes than the app was
     * granted. For the same reason, {@code roles} counts only in a token without a user.
     */
    private static final List<String> SCOPE_CLAIMS = List.of("scope", "scp", "roles");

    private static final List<String> PERSON_SCOPE_CLAIMS = List.of("scope", "scp");

    /**
     * The claims that can identify the caller. The alternatives to {@code sub} are needed because some providers omit
     * it from tokens that an application obtains for itself.
     */
    private static final List<String> SUBJECT_CLAIMS = List.of("sub", "client_id", "azp", "appid", "iss");

    /** The claims in which identity providers name the application that obtained a token. */
    private static final List<String> CLIENT_ID_CLAIMS = List.of("client_id", "azp", "cid", "appid");

    static UnverifiedJwt parse(String text) {
        return parse(text, VerificationKey.ALGORITHMS);
    }

    static UnverifiedJwt parse(String text, List<JWSAlgorithm> accepted) {
        try {
            Base64URL[] parts = text.length() > MAX_CHARACTERS ? new Base64URL[0] : JOSEObject.split(text);
            if (parts.length != 3 || !Arrays.stream(parts).allMatch(UnverifiedJwt::isCanonical)) {
                throw new TokenException(Reason.MALFORMED);
            }
            requireAlgorithm(parts[0], accepted);
            JWSObject jws = new JWSObject(parts[0], parts[1], parts[2]);
            Map<String, Object> claims = jws.getPayload().toJSONObject();
            if (claims == null || jws.getHeader().getCriticalParams() != null || !hasType(jws)) {
                throw new TokenException(Reason.MALFORMED);
            }
            return new UnverifiedJwt(jws, claims);
        } catch (ParseException e) {
            throw new TokenException(Reason.MALFORMED);
        }
    }

    /**
     * Returns whether a part of a JWT is canonical base64url. The JOSE library skips invalid characters, so without
     * this check several different strings would be accepted as the same token.
     */
    private static boolean isCanonical(Base64URL part) {
        return !part.toString().isEmpty() && Base64URL.encode(part.decode()).equals(part);
    }

    /**
     * Rejects a token whose header names an unsupported signature algorithm. The algorithm {@code none} is not
     * supported.
     */
    private static void requireAlgorithm(Base64URL header, List<JWSAlgorithm> accepted) throws ParseException {
        if (!accepted.contains(Header.parseAlgorithm(JSONObjectUtils.parse(header.decodeToString())))) {
            throw new TokenException(Reason.ALGORITHM);
        }
    }

    private static boolean hasType(JWSObject jws) {
        JOSEObjectType type = jws.getHeader().getType();
        return type == null || TYPES.contains(type) || ACCESS_TYPES.contains(type);
    }

    /**
     * Returns whether this JWT is an access token rather than an ID token. To be safe, a token counts as an ID token
     * unless something clearly marks it as an access token. The audience and roles are not enough, because they can be
     * the same in both kinds of token.
     */
    boolean isAccessToken() {
        JOSEObjectType type = jws.getHeader().getType();
        if (type != null && ACCESS_TYPES.contains(type)) {
            return true;
        }
        Optional<String> kind =
                KIND_CLAIMS.stream().flatMap(name -> claim(name).stream()).findFirst();
        if (kind.isPresent()) {
            return ACCESS_KINDS.contains(kind.get());
        }
        // Recognize a Microsoft Entra ID access token by the presence of both the azp and tid claims. Checking azp
        // alone is not enough, because other providers also put azp in their ID tokens.
        boolean byEntra = claims.keySet().containsAll(Set.of("azp", "tid"));
        return Collections.disjoint(claims.keySet(), LOGIN_CLAIMS)
                && (byEntra || !Collections.disjoint(claims.keySet(), ACCESS_CLAIMS));
    }

    String keyId() {
        return Optional.ofNullable(jws.getHeader().getKeyID()).orElseThrow(() -> new TokenException(Reason.MALFORMED));
    }

    /**
     * Verifies the signature.
     *
     * @throws TokenException if the key is for another algorithm or did not sign this token
     */
    void verify(VerificationKey key) {
        if (!key.algorithms().contains(jws.getHeader().getAlgorithm())) {
            throw new TokenException(Reason.ALGORITHM);
        }
        try {
            if (!jws.verify(key.verifier())) {
                throw new TokenException(Reason.SIGNATURE);
            }
        } catch (JOSEException e) {
            throw new TokenException(Reason.SIGNATURE);
        }
    }

    Optional<String> claim(String name) {
        return claims.get(name) instanceof String text && !text.isEmpty() ? Optional.of(text) : Optional.empty();
    }

    /**
     * Returns the value of a claim that has exactly one value, and empty otherwise. A list with one element counts as
     * one value, because Keycloak sends a user's organizations as a list.
     */
    Optional<String> singleValue(String name) {
        Set<String> values = strings(claims.get(name));
        return values.size() == 1 ? values.stream().findFirst() : Optional.empty();
    }

    /** Returns the guardianships in the token, or empty if it is not a guardian's token. */
    Optional<List<Guardianship>> guardianships() {
        return Optional.ofNullable(claims.get(Guardianship.CLAIM)).map(Guardianship::parseClaim);
    }

    /**
     * Returns the name of the caller. An application's token may lack the configured claim, because claims such as
     * {@code upn} exist only for people.
     *
     * @param subjectClaim the claim that the issuer's settings select
     * @throws TokenException if a person's token lacks that claim, because the audit log could not name the person
     */
    String subject(Optional<String> subjectClaim) {
        Optional<String> configured = subjectClaim.flatMap(
                name -> claims.get(name) instanceof Long number ? Optional.of(number.toString()) : singleValue(name));
        if (subjectClaim.isPresent() && configured.isEmpty() && isForPerson()) {
            throw new TokenException(Reason.SUBJECT);
        }
        return configured.orElseGet(this::defaultSubject);
    }

    private String defaultSubject() {
        return SUBJECT_CLAIMS.stream()
                .flatMap(name -> claim(name).stream())
                .findFirst()
                .orElseThrow(() -> new TokenException(Reason.MALFORMED));
    }

    /**
     * Returns whether the token was issued to a person, and not to an application through the client credentials grant.
     * RFC 9068 gives an application's token the client id as its subject. The other checks recognize Auth0, Keycloak
     * and Entra ID, which deviate from that.
     */
    boolean isForPerson() {
        Optional<String> subject = claim("sub");
        return subject.isPresent()
                && CLIENT_ID_CLAIMS.stream().map(this::claim).noneMatch(subject::equals)
                && claim("gty")
                        .filter(grant -> grant.matches("client[-_]credentials"))
                        .isEmpty()
                && claim("preferred_username")
                        .filter(name -> name.startsWith("service-account-"))
                        .isEmpty()
                && !claims.containsKey("clientHost")
                && claim("idtyp").filter("app"::equals).isEmpty()
                && !(claims.containsKey("tid") && claim("oid").equals(subject));
    }

    /** Returns a time claim, which is given in seconds since the Unix epoch, or empty if the claim is absent. */
    Optional<Instant> time(String name) {
        Object value = claims.get(name);
        if (value == null) {
            return Optional.empty();
        }
        try {
            if (value instanceof Number seconds) {
                return Optional.of(Instant.ofEpochSecond(seconds.longValue()));
            }
        } catch (DateTimeException e) {
            throw new TokenException(Reason.MALFORMED);
        }
        throw new TokenException(Reason.MALFORMED);
    }

    /**
     * Checks the audience and the period of validity.
     *
     * @throws TokenException if the token is for another audience, is not valid now, or lives too long
     */
    void requireCurrent(String audience, Duration maxLifetime, Instant now) {
        Instant expiry = time("exp").orElseThrow(() -> new TokenException(Reason.MALFORMED));
        Instant start = time("nbf").orElse(now);
        Instant issued = time("iat").orElse(start);
        TokenException.require(hasAudience(audience), Reason.AUDIENCE);
        TokenException.require(now.isBefore(expiry), Reason.EXPIRED);
        TokenException.require(!issued.isAfter(now.plus(LEEWAY)) && !start.isAfter(now.plus(LEEWAY)), Reason.NOT_YET);
        TokenException.require(!expiry.isAfter(issued.plus(maxLifetime)), Reason.LIVES_TOO_LONG);
    }

    private boolean hasAudience(String audience) {
        return strings(claims.get("aud")).contains(audience);
    }

    /**
     * Returns the token's scopes. If the scope claim is a string, it is split at spaces. If it is a list, each element
     * is one scope. List elements are not split, because a scope can be a role name that contains spaces.
     */
    Set<String> scopes(Optional<String> scopeClaim) {
        Object value =
                scopeClaim.map(List::of).orElseGet(() -> isForPerson() ? PERSON_SCOPE_CLAIMS : SCOPE_CLAIMS).stream()
                        .filter(claims::containsKey)
                        .findFirst()
                        .map(claims::get)
                        .orElse("");
        return strings(value instanceof String text ? List.of(text.split(" ", -1)) : value);
    }

    private static Set<String> strings(Object value) {
        List<?> values = value instanceof List<?> list ? list : value == null ? List.of() : List.of(value);
        return values.stream()
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.toSet());
    }
}
