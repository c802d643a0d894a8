package health.countersign.platform.auth;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.TokenException.Reason;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests tokens with the default claims and headers of real identity providers. */
class RealIssuersTest extends TokenFixture {
    private static final Duration TWO_HOURS = Duration.ofHours(2);

    private static JWK rsa;

    private Optional<String> audience = Optional.empty();
    private Optional<String> scopeClaim = Optional.empty();
    private Optional<String> subjectClaim = Optional.empty();

    /**
     * Generates an RSA key that does not specify an algorithm. The keys of Microsoft Entra ID do not specify one
     * either.
     */
    @BeforeAll
    static void generateRsaKey() throws Exception {
        rsa = new RSAKeyGenerator(2048).keyID("rsa").generate();
    }

    /** An Entra ID token is backdated by five minutes and lives for up to 90 minutes. */
    @Test
    void acceptsEntraApplicationToken() throws Exception {
        long start = now.getEpochSecond() - 300;
        Map<String, Object> claims = claims("aud", "00001111-aaaa-2222-bbbb-3333cccc4444");
        claims.keySet().removeAll(Set.of("organization", "scope"));
        claims.putAll(Map.of("iat", start, "nbf", start, "exp", start + 95 * 60, "sub", "f1b4b7a4", "ver", "2.0"));
        claims.putAll(Map.of("azp", "6e74172b", "tid", "72f988bf", "oid", "f1b4b7a4", "roles", List.of("cards:read")));

        String token = SignedTokens.sign(rsa, JWSAlgorithm.RS256, claims);

        assertThat(refused(rsa, fixed(TWO_HOURS), token)).isEqualTo(Reason.AUDIENCE);
        audience = Optional.of("00001111-aaaa-2222-bbbb-3333cccc4444");
        Caller caller = accepted(rsa, fixed(TWO_HOURS), token);

        assertThat(caller).isEqualTo(new Caller(LAB, Set.of("cards:read"), "f1b4b7a4", caller.requestTime()));
    }

    /**
     * Entra ID gives the same {@code scp} claim to every user of an application, so per-user permissions must come from
     * the {@code roles} claim.
     */
    @Test
    void entraUserGetsOnlyTheAssignedRolesIfTheyAreTheScopeClaim() throws Exception {
        scopeClaim = Optional.of("roles");
        Map<String, Object> claims = claims("scp", "access_as_user cards:read cards:write");
        claims.remove("scope");
        String withoutRole = SignedTokens.sign(rsa, JWSAlgorithm.RS256, claims);
        claims.put("roles", List.of("cards:read"));
        String reader = SignedTokens.sign(rsa, JWSAlgorithm.RS256, claims);

        assertThat(accepted(rsa, fixed(TWO_HOURS), withoutRole).scopes()).isEmpty();
        assertThat(accepted(rsa, fixed(TWO_HOURS), reader).scopes()).containsExactly("cards:read");
    }

    @Test
    void subjectClaimNamesPeopleAndIsOptionalOnlyForApplications() throws Exception {
        subjectClaim = Optional.of("upn");
        String employee = SignedTokens.sign(rsa, JWSAlgorithm.RS256, claims("upn", "kim@lab.example"));
        String guest = SignedTokens.sign(rsa, JWSAlgorithm.RS256, claims("upn", ""));
        Map<String, Object> claims = claims("idtyp", "app");
        claims.put("sub", "robot");
        String application = SignedTokens.sign(rsa, JWSAlgorithm.RS256, claims);

        assertThat(accepted(rsa, fixed(TWO_HOURS), employee).subject()).isEqualTo("kim@lab.example");
        assertThat(refused(rsa, fixed(TWO_HOURS), guest)).isEqualTo(Reason.SUBJECT);
        assertThat(accepted(rsa, fixed(TWO_HOURS), application).subject()).isEqualTo("robot");
    }

    /** Keycloak sends a user's organizations as a list. */
    @Test
    void acceptsKeycloakUserToken() throws Exception {
        JWK key = new ECKeyGenerator(Curve.P_256)
                .keyID("keycloak")
                .algorithm(JWSAlgorithm.ES256)
                .generate();
        Map<String, Object> claims = claims("organization", List.of("lab"));
        claims.putAll(Map.of("aud", List.of("account", AUDIENCE), "scope", "email user/*.rs", "acr", "1"));
        claims.put("exp", now.getEpochSecond() + 300);

        Caller caller = accepted(key, named("organization"), SignedTokens.sign(key, JWSAlgorithm.ES256, claims));

        assertThat(caller.organization()).isEqualTo(LAB);
        assertThat(caller.hasScope("cards:read")).isTrue();
        claims.put("organization", List.of("lab", "insurer"));
        assertThat(refused(key, named("organization"), SignedTokens.sign(key, JWSAlgorithm.ES256, claims)))
                .isEqualTo(Reason.ORGANIZATION);
    }

    @Test
    void acceptsOktaTokenWithCustomClaim() throws Exception {
        Map<String, Object> claims = claims("https://records.example/org", "lab");
        claims.putAll(Map.of("cid", "0oa", "scp", List.of("cards:write"), "exp", now.getEpochSecond() + 3_600));
        claims.keySet().removeAll(Set.of("organization", "scope"));

        Caller caller =
                accepted(rsa, named("https://records.example/org"), SignedTokens.sign(rsa, JWSAlgorithm.RS256, claims));

        assertThat(caller).isEqualTo(new Caller(LAB, Set.of("cards:write"), "x", caller.requestTime()));
    }

    @Test
    void verifiesEdDsaSignature() throws Exception {
        JWK key = SignedTokens.ed25519("ed");

        String token = SignedTokens.sign(key, JWSAlgorithm.EdDSA, claims("jti", "1"));

        assertThat(accepted(key, fixed(TWO_HOURS), token).organization()).isEqualTo(LAB);
        String other = SignedTokens.sign(SignedTokens.ed25519("ed"), JWSAlgorithm.EdDSA, claims("jti", "1"));
        assertThat(refused(key, fixed(TWO_HOURS), other)).isEqualTo(Reason.SIGNATURE);
    }

    /**
     * Some test servers issue tokens that name neither a subject nor a client. The token's issuer is then used as the
     * caller's identity.
     */
    @Test
    void usesIssuerAsSubjectIfNoneIsGiven() throws Exception {
        Map<String, Object> claims = claims("exp", now.getEpochSecond() + 3_600);
        claims.remove("sub");

        Caller caller = accepted(rsa, fixed(TWO_HOURS), SignedTokens.sign(rsa, JWSAlgorithm.RS256, claims));

        assertThat(caller.subject()).isEqualTo(ISSUER);
    }

    @Test
    void enforcesMaxLifetimeBelowOneHour() throws Exception {
        String token = SignedTokens.sign(rsa, JWSAlgorithm.RS256, claims("exp", now.getEpochSecond() + 3_600));

        assertThat(refused(rsa, fixed(Duration.ofMinutes(59)), token)).isEqualTo(Reason.LIVES_TOO_LONG);
        assertThat(accepted(rsa, fixed(Duration.ofHours(1)), token)).isNotNull();
    }

    private AuthSettings.Issuer fixed(Duration maxLifetime) {
        return issuer(Optional.of(LAB), "organization", maxLifetime);
    }

    private AuthSettings.Issuer named(String claim) {
        return issuer(Optional.empty(), claim, TWO_HOURS);
    }

    private AuthSettings.Issuer issuer(Optional<OrganizationId> organization, String claim, Duration maxLifetime) {
        return new AuthSettings.Issuer(
                ISSUER,
                Optional.of(jwks),
                Optional.empty(),
                organization.isPresent() ? Set.of() : Set.of(LAB),
                organization,
                claim,
                audience,
                maxLifetime,
                Optional.empty(),
                scopeClaim,
                subjectClaim);
    }

    private Caller accepted(JWK key, AuthSettings.Issuer issuer, String token) throws Exception {
        return await(authenticator(key, issuer).authenticate(token));
    }

    private Reason refused(JWK key, AuthSettings.Issuer issuer, String token) throws Exception {
        return refusal(authenticator(key, issuer), token);
    }

    private Authenticator authenticator(JWK key, AuthSettings.Issuer issuer) throws Exception {
        Files.writeString(jwks, SignedTokens.jwks(key));
        AuthSettings settings = new AuthSettings(
                AUDIENCE, Map.of("provider", issuer), Optional.empty(), Optional.empty(), GatewayLocation.NONE);
        return await(Authenticator.open(vertx, settings, clock));
    }
}
