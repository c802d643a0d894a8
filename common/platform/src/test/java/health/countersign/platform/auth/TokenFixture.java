package health.countersign.platform.auth;

import static health.countersign.processes.Eventually.await;
import static java.nio.charset.StandardCharsets.US_ASCII;

import health.countersign.domain.Base64Url;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.TokenException.Reason;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.security.Signature;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class that gives each test a fresh issuer and key, and builds valid or invalid tokens. */
abstract class TokenFixture {
    static final OrganizationId LAB = new OrganizationId("lab");
    static final OrganizationId INSURER = new OrganizationId("insurer");
    static final String ISSUER = "https://issuer.example";
    static final String AUDIENCE = "countersign-lab";

    final Vertx vertx = Vertx.vertx();

    @TempDir
    Path directory;

    LocalTokenIssuer issuer;
    IssuerKeyPair key;
    Path jwks;
    Instant now = Instant.parse("2031-05-04T03:02:01Z");
    final InstantSource clock = () -> now;

    @AfterEach
    final void close() {
        await(vertx.close());
    }

    @BeforeEach
    final void createIssuer() throws Exception {
        Path file = directory.resolve("keys/issuer.key");
        issuer = LocalTokenIssuer.loadOrCreate(file, ISSUER, clock);
        key = IssuerKeyPair.loadOrCreate(file);
        jwks = directory.resolve("jwks.json");
        issuer.publish(jwks);
    }

    String validToken() {
        return issuer.issue(AUDIENCE, LAB, "x", Set.of());
    }

    Map<String, Object> claims(String name, Object value) {
        Map<String, Object> claims = new HashMap<>(Map.of(
                "iss",
                ISSUER,
                "aud",
                AUDIENCE,
                "sub",
                "x",
                "organization",
                "lab",
                "scope",
                "",
                "iat",
                now.getEpochSecond(),
                "exp",
                now.getEpochSecond() + 60));
        claims.put(name, value);
        return claims;
    }

    String signed(Map<String, Object> claims) {
        return signed(Map.of("alg", "ES256", "kid", key.id()), claims);
    }

    String signed(Map<String, Object> header, Map<String, Object> claims) {
        return sign(key, header, claims);
    }

    static String sign(IssuerKeyPair key, Map<String, Object> header, Map<String, Object> claims) {
        String content = encodePart(header) + "." + encodePart(claims);
        try {
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initSign(key.privateKey());
            signature.update(content.getBytes(US_ASCII));
            return content + "." + Base64Url.encode(signature.sign());
        } catch (java.security.GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    static String encodePart(Map<String, Object> tree) {
        return Base64Url.encode(CanonicalJson.bytes(tree));
    }

    Authenticator authenticator() {
        return authenticator(Set.of(LAB, INSURER));
    }

    Authenticator authenticator(Set<OrganizationId> organizations) {
        Map<String, Object> pinned = Map.of(
                "issuer", ISSUER,
                "jwks", jwks.toString(),
                "organizations",
                        organizations.stream().map(OrganizationId::value).toList());
        Map<String, Object> settings = Map.of("audience", AUDIENCE, "issuers", Map.of("local", pinned));
        return await(Authenticator.open(vertx, Settings.of(AuthSettings.class, settings), clock));
    }

    Reason refusal(String token) {
        return refusal(authenticator(), token);
    }

    static Reason refusal(Authenticator authenticator, String token) {
        return await(authenticator
                .authenticate(token)
                .map(caller -> (Reason) null)
                .otherwise(failure -> ((TokenException) failure).reason()));
    }
}
