package health.countersign.lab.signin;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Authenticates SMART clients by their signed assertions (RFC 7523, and SMART App Launch 2.2, asymmetric clients). */
final class ClientAuthenticator {
    private static final String ASSERTION_TYPE = "urn:ietf:params:oauth:client-assertion-type:jwt-bearer";
    /** The five minutes that SMART allows, plus ten seconds for clients that round the time up. */
    private static final Duration MAX_LIFETIME = Duration.ofSeconds(310);

    private final SmartClients clients;
    private final InstantSource clock;
    /** The expiry of each accepted assertion, by client ID and {@code jti}. */
    private final Map<List<String>, Instant> used = new ConcurrentHashMap<>();

    ClientAuthenticator(SmartClients clients, InstantSource clock) {
        this.clients = clients;
        this.clock = clock;
    }

    /** Requires that a token request comes from the given client. Only a client with keys can and must prove that. */
    void requireClient(String expected, RequestParameters parameters, String endpoint) {
        boolean confidential = clients.keys().containsKey(expected)
                || parameters.optional("client_assertion").isPresent();
        String actual = confidential
                ? authenticate(parameters, endpoint)
                : parameters.optional("client_id").orElse(expected);
        if (!actual.equals(expected)) {
            throw new OAuthException("invalid_grant", "The code or refresh token was issued to another client.");
        }
    }

    /**
     * Verifies the assertion of a token request, and returns the client ID.
     *
     * @param endpoint the URL of the token endpoint, which must be the assertion's audience
     */
    String authenticate(RequestParameters parameters, String endpoint) {
        Optional<String> assertion = parameters.optional("client_assertion");
        require(assertion.isPresent(), "This request needs a signed 'client_assertion'.");
        require(
                parameters.optional("client_assertion_type").equals(Optional.of(ASSERTION_TYPE)),
                "'client_assertion_type' must be " + ASSERTION_TYPE + ".");
        try {
            SignedJWT jwt = SignedJWT.parse(assertion.orElseThrow());
            JWTClaimsSet claims = jwt.getJWTClaimsSet();
            String client = Objects.requireNonNullElse(claims.getIssuer(), "");
            require(jwt.verify(verifier(client, jwt.getHeader())), "The assertion's signature is invalid.");
            require(
                    client.equals(claims.getSubject())
                            && parameters.optional("client_id").stream().allMatch(client::equals),
                    "The assertion's 'iss' and 'sub' must both be the client ID.");
            require(claims.getAudience().contains(endpoint), "The assertion's 'aud' must be " + endpoint + ".");
            requireFresh(client, claims);
            return client;
        } catch (ParseException | JOSEException invalid) {
            throw new OAuthException("invalid_client", "'client_assertion' is not a valid signed JWT.", invalid);
        }
    }

    /** Selects a registered key. A key or a key URL in the assertion's header is never used. */
    private JWSVerifier verifier(String client, JWSHeader header) throws JOSEException {
        require(
                clients.keys().containsKey(client),
                "The client in 'iss' has no keys. Start 'countersign up' with --smart-keys CLIENT_ID=FILE.");
        for (JWK key : clients.keys().get(client).getKeys()) {
            boolean named = key.getKeyID().equals(header.getKeyID());
            if (named && key instanceof RSAKey rsa && header.getAlgorithm().equals(JWSAlgorithm.RS384)) {
                return new RSASSAVerifier(rsa);
            }
            if (named && key instanceof ECKey ec && header.getAlgorithm().equals(JWSAlgorithm.ES384)) {
                return new ECDSAVerifier(ec);
            }
        }
        throw new OAuthException(
                "invalid_client",
                "The assertion must be signed with RS384 or ES384, and its 'kid' must name a key of the client.");
    }

    private void requireFresh(String client, JWTClaimsSet claims) {
        Instant now = clock.instant();
        require(
                claims.getExpirationTime() != null && claims.getJWTID() != null,
                "The assertion needs 'exp' and 'jti'.");
        Instant expiry = claims.getExpirationTime().toInstant();
        require(now.isBefore(expiry), "The assertion has expired.");
        require(expiry.isBefore(now.plus(MAX_LIFETIME)), "The assertion must expire within five minutes.");
        require(
                claims.getNotBeforeTime() == null
                        || !now.isBefore(claims.getNotBeforeTime().toInstant()),
                "The assertion is not valid yet.");
        used.values().removeIf(now::isAfter);
        require(
                used.putIfAbsent(List.of(client, claims.getJWTID()), expiry) == null,
                "The assertion's 'jti' is already used.");
    }

    private static void require(boolean condition, String description) {
        if (!condition) {
            throw new OAuthException("invalid_client", description);
        }
    }
}
