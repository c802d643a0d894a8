package health.countersign.platform.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.TokenException.Reason;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CdsClientAuthenticatorTest {
    private static final String PATH = "/cds-services/order-sign";
    private static final OrganizationId CLINIC = new OrganizationId("clinic");

    private final Vertx vertx = Vertx.vertx();
    private volatile Instant now = Instant.parse("2027-01-01T12:00:00Z");

    @TempDir
    private Path directory;

    private CdsClientFixture ehr;
    private CdsClientAuthenticator authenticator;

    @BeforeEach
    void trustClient() throws Exception {
        ehr = new CdsClientFixture(directory);
        trust(ehr.settings(Map.of()));
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void grantsTheConfiguredScopesOnce() {
        String jwt = jwtWith("scope", "cards:write");

        assertThat(authenticator.authenticate(jwt, PATH).await())
                .isEqualTo(new Caller(CLINIC, Set.of("cards:read"), "ehr", now));
        assertRejected(jwt, Reason.REPLAYED);
        now = now.plusSeconds(300);
        assertRejected(jwt, Reason.EXPIRED);
    }

    @Test
    void rejectsMissingAndWrongClaims() {
        List.of("exp", "iat", "jti").forEach(claim -> assertRejected(jwtWith(claim, null), Reason.MALFORMED));
        assertRejected(jwtWith("iss", "https://other.example.org/"), Reason.UNKNOWN_ISSUER);
        assertRejected(jwtWith("aud", CdsClientFixture.PUBLIC_URL + "/cds-services"), Reason.AUDIENCE);
        assertRejected(jwtWith("aud", "https://other.example.org" + PATH), Reason.AUDIENCE);
        assertRejected(jwtWith("iat", now.getEpochSecond() + 120), Reason.NOT_YET);
        assertRejected(jwtWith("exp", now.getEpochSecond() + 3_600), Reason.LIVES_TOO_LONG);
        assertAccepted(jwtWith("aud", List.of(CdsClientFixture.PUBLIC_URL + PATH)));
    }

    @Test
    void aForgedJwtDoesNotUseUpItsId() throws Exception {
        Map<String, Object> claims = claims();

        assertRejected(new CdsClientFixture(directory).sign(JWSAlgorithm.ES384, claims), Reason.SIGNATURE);
        assertAccepted(ehr.sign(JWSAlgorithm.ES384, claims));
    }

    @Test
    void rejectsUnsignedAndSymmetricJwts() throws Exception {
        Payload payload = new Payload(claims());
        JWSObject symmetric = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("1").build(), payload);
        symmetric.sign(new MACSigner(new byte[32]));

        assertRejected(symmetric.serialize(), Reason.ALGORITHM);
        assertRejected(Base64URL.encode("{\"alg\":\"none\"}") + "." + payload.toBase64URL() + ".", Reason.MALFORMED);
    }

    @Test
    void anRsaKeyVerifiesOnlyTheAlgorithmThatItNames() throws Exception {
        RSAKey key = new RSAKeyGenerator(2_048).keyID("1").generate();
        CdsClientFixture rsa = new CdsClientFixture(directory, key);
        assertRejected(rsa.sign(JWSAlgorithm.RS384, claims()), Reason.ALGORITHM);

        trust(rsa.settings(Map.of()));
        assertAccepted(rsa.sign(JWSAlgorithm.RS384, claims()));
        assertAccepted(rsa.sign(JWSAlgorithm.RS256, claims()));

        RSAKey named = new RSAKey.Builder(key).algorithm(JWSAlgorithm.RS384).build();
        trust(new CdsClientFixture(directory, named).settings(Map.of()));
        assertRejected(rsa.sign(JWSAlgorithm.RS256, claims()), Reason.ALGORITHM);
    }

    @Test
    void neverFetchesKeysFromTheJkuHeader() throws Exception {
        ECKey key = new ECKeyGenerator(Curve.P_384).keyID("2").generate();
        AtomicInteger fetches = new AtomicInteger();
        HttpServer keys = vertx.createHttpServer()
                .requestHandler(request -> {
                    fetches.incrementAndGet();
                    request.response().end(new JWKSet(key).toString());
                })
                .listen(0, "127.0.0.1")
                .await();
        JWSHeader.Builder header =
                new JWSHeader.Builder(JWSAlgorithm.ES384).jwkURL(URI.create("http://127.0.0.1:" + keys.actualPort()));

        assertRejected(new CdsClientFixture(directory, key).sign(header, claims()), Reason.UNKNOWN_KEY);
        assertAccepted(ehr.sign(header, claims()));
        assertThat(fetches).hasValue(0);
    }

    @Test
    void clientWithoutTenantsAcceptsNoTenant() {
        trust(ehr.settings(Map.of()));

        assertAccepted(jwtWith("tenant", null));
        for (Object tenant : List.of("south", "", 7, List.of("south"))) {
            assertRejected(jwtWith("tenant", tenant), Reason.ORGANIZATION);
        }
    }

    @Test
    void aSharedIssuerIsLimitedToTheConfiguredTenants() {
        trust(ehr.settings(Map.of("tenants", List.of("north"))));

        assertAccepted(jwtWith("tenant", "north"));
        assertRejected(jwtWith("tenant", "south"), Reason.ORGANIZATION);
        assertRejected(jwtWith("tenant", null), Reason.ORGANIZATION);
    }

    @Test
    void grantsNothingWithoutSettings() {
        trust(Settings.of(CdsHooksSettings.class, Map.of()));

        assertRejected(ehr.sign(JWSAlgorithm.ES384, claims()), Reason.UNKNOWN_ISSUER);
    }

    @Test
    void settingsNeedAPublicUrlAndStaffScopes() {
        Map<String, CdsHooksSettings.Client> clients = ehr.settings(Map.of()).clients();

        assertThatThrownBy(() -> new CdsHooksSettings(Optional.empty(), clients))
                .hasMessageContaining("public-url");
        assertThatThrownBy(
                        () -> new CdsHooksSettings(Optional.of(URI.create("https://a.example/cds-services")), clients))
                .hasMessageContaining("public-url");
        assertThatThrownBy(() -> ehr.settings(Map.of("scopes", List.of()))).hasMessageContaining("scopes");
        assertThatThrownBy(() -> ehr.settings(Map.of("scopes", List.of("patient/*.rs"))))
                .hasMessageContaining("scopes");
    }

    @Test
    void aFullReplayGuardRefusesInsteadOfForgetting() {
        JwtReplayGuard guard = new JwtReplayGuard(1);
        guard.recordUse("a", now.plusSeconds(1), () -> now);

        assertThatThrownBy(() -> guard.recordUse("b", now.plusSeconds(9), () -> now))
                .hasMessageContaining(Reason.TOO_MANY.name());
        now = now.plusSeconds(1);
        guard.recordUse("b", now.plusSeconds(9), () -> now);
    }

    private void trust(CdsHooksSettings settings) {
        authenticator = CdsClientAuthenticator.open(vertx, settings, CLINIC, () -> now, Optional.empty())
                .await();
    }

    private Map<String, Object> claims() {
        return CdsClientFixture.claims(PATH, now);
    }

    /** Returns a JWT with one changed claim. A null value removes the claim. */
    private String jwtWith(String claim, Object value) {
        Map<String, Object> claims = claims();
        claims.compute(claim, (name, old) -> value);
        return ehr.sign(JWSAlgorithm.ES384, claims);
    }

    private void assertAccepted(String jwt) {
        assertThat(authenticator.authenticate(jwt, PATH).await().subject()).isEqualTo("ehr");
    }

    private void assertRejected(String jwt, Reason reason) {
        assertThatThrownBy(() -> authenticator.authenticate(jwt, PATH).await())
                .isInstanceOfSatisfying(
                        TokenException.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(reason));
    }
}
