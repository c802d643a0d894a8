package health.countersign.platform.auth;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import health.countersign.platform.auth.TokenException.Reason;
import health.countersign.platform.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AuthenticatorTest extends TokenFixture {

    @Test
    void derivesCallerFromToken() {
        String token = issuer.issue(AUDIENCE, LAB, "dr-who", Set.of("system/read", "system/write"));

        Caller caller = await(authenticator().authenticate(token));

        assertThat(caller)
                .isEqualTo(new Caller(LAB, Set.of("system/read", "system/write"), "dr-who", caller.requestTime()));
    }

    @Test
    void cachedTokenGetsTimeOfEachRequest() {
        Authenticator authenticator = authenticator();
        String token = issuer.issue(AUDIENCE, LAB, "dr-who", Set.of());
        assertThat(await(authenticator.authenticate(token)).requestTime()).isEqualTo(now);

        now = now.plusSeconds(60);

        assertThat(await(authenticator.authenticate(token)).requestTime()).isEqualTo(now);
    }

    @Test
    void rejectsCachedTokenAfterExpiry() {
        Authenticator authenticator = authenticator();
        String token = issuer.issue(AUDIENCE, LAB, "dr-who", Set.of());
        await(authenticator.authenticate(token));

        now = now.plusSeconds(600);

        assertThat(refusal(authenticator, token)).isEqualTo(Reason.EXPIRED);
    }

    @Test
    void aTokenForAnotherAudienceIsRefused() {
        assertThat(refusal(issuer.issue("countersign", LAB, "x", Set.of()))).isEqualTo(Reason.AUDIENCE);
        assertThat(refusal(signed(claims("aud", List.of("a", "b"))))).isEqualTo(Reason.AUDIENCE);
    }

    @Test
    void oneOfSeveralAudiencesIsEnough() {
        String token = signed(claims("aud", List.of("a", AUDIENCE)));

        assertThat(await(authenticator().authenticate(token)).organization()).isEqualTo(LAB);
    }

    @Test
    void validatesTimeClaims() {
        long seconds = now.getEpochSecond();
        assertThat(refusal(signed(claims("exp", seconds)))).isEqualTo(Reason.EXPIRED);
        assertThat(refusal(signed(claims("exp", seconds + 7_201)))).isEqualTo(Reason.LIVES_TOO_LONG);
        assertThat(refusal(signed(claims("exp", Long.MAX_VALUE)))).isEqualTo(Reason.MALFORMED);
        assertThat(refusal(signed(claims("iat", seconds + 61)))).isEqualTo(Reason.NOT_YET);
        assertThat(refusal(signed(claims("nbf", seconds + 61)))).isEqualTo(Reason.NOT_YET);
        assertThat(refusal(signed(claims("exp", "tomorrow")))).isEqualTo(Reason.MALFORMED);
    }

    @Test
    void anotherIssuerIsUnknownEvenWithAGoodSignature() {
        assertThat(refusal(signed(claims("iss", ISSUER + "/")))).isEqualTo(Reason.UNKNOWN_ISSUER);
    }

    /** Release 0.5.0 generated the local issuer's entry without organizations. */
    @Test
    void localIssuerWithoutOrganizationsActsOnlyForTheOwnOne() {
        Map<String, Object> local = Map.of("issuer", LocalTokenIssuer.USER_ISSUER, "jwks", jwks.toString());
        AuthSettings settings =
                Settings.of(AuthSettings.class, Map.of("audience", AUDIENCE, "issuers", Map.of("local", local)));
        Authenticator authenticator = await(Authenticator.open(vertx, settings.withDefaultOrganization(LAB), clock));
        Map<String, Object> claims = claims("iss", LocalTokenIssuer.USER_ISSUER);

        assertThat(refusal(authenticator, signed(claims))).isNull();
        claims.put("organization", INSURER.value());
        assertThat(refusal(authenticator, signed(claims))).isEqualTo(Reason.ORGANIZATION);
        claims.remove("organization");
        assertThat(refusal(authenticator, signed(claims))).isEqualTo(Reason.ORGANIZATION);
    }

    @Test
    void acceptsIssuerOnlyForItsOrganizations() {
        Authenticator authenticator = authenticator(Set.of(INSURER));

        assertThat(refusal(authenticator, issuer.issue(AUDIENCE, LAB, "x", Set.of())))
                .isEqualTo(Reason.ORGANIZATION);
        assertThat(refusal(signed(claims("organization", "../lab")))).isEqualTo(Reason.ORGANIZATION);
    }

    @Test
    void acceptsNewKeyFromFileAndRejectsRemovedKey() throws Exception {
        Authenticator authenticator = authenticator();
        String old = validToken();
        LocalTokenIssuer next = LocalTokenIssuer.loadOrCreate(directory.resolve("next.key"), ISSUER, clock);
        next.publish(jwks);
        String fresh = next.issue(AUDIENCE, LAB, "x", Set.of());

        assertThat(await(authenticator.authenticate(fresh)).organization()).isEqualTo(LAB);
        assertThat(refusal(authenticator, old)).isEqualTo(Reason.UNKNOWN_KEY);
    }

    @Test
    void keyFileMustBeReadableOnlyByOwner() throws Exception {
        Path file = directory.resolve("keys/issuer.key");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

        assertThat(catchThrowable(() -> LocalTokenIssuer.loadOrCreate(file, ISSUER, clock)))
                .hasMessageContaining("chmod 600");
    }
}
