package health.countersign.platform.auth;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the tokens with which a guardian acts for patients. */
class GuardianTokenTest extends TokenFixture {
    @Test
    void eachGuardianshipEndsOnTimeEvenIfTokenIsCached() {
        List<Guardianship> children =
                List.of(new Guardianship("ann", now.plusSeconds(30)), new Guardianship("bob", now.plusSeconds(60)));
        String token = issuer.issueToGuardian(AUDIENCE, LAB, "mother", children, LocalTokenIssuer.PATIENT_SCOPES);
        Authenticator authenticator = authenticator();

        assertThat(await(authenticator.authenticate(token)).patients()).containsExactlyInAnyOrder("ann", "bob");
        now = now.plusSeconds(30);
        assertThat(await(authenticator.authenticate(token)).patients()).containsExactly("bob");
        now = now.plusSeconds(30);
        Caller former = await(authenticator.authenticate(token));
        assertThat(former.isGuardian()).isTrue();
        assertThat(former.access(SmartScopeOperation.READ, "Patient")).isEqualTo(FhirPermissionExtent.NONE);
    }

    @Test
    void guardianIsNeitherPatientNorStaff() {
        Map<String, Object> claims =
                claims("guardian_of", List.of(Map.of("patient", "ann", "until", "2040-01-01T00:00:00Z")));
        claims.put("patient", "bob");
        claims.put("scope", "patient/*.read cards:read user/*.cruds");

        Caller caller = await(authenticator().authenticate(signed(claims)));

        assertThat(caller.patients()).containsExactly("ann");
        assertThat(caller.hasScope("cards:read")).isFalse();
        assertThat(caller.access(SmartScopeOperation.READ, "Patient")).isEqualTo(FhirPermissionExtent.PATIENT);
    }

    @Test
    void rejectsGuardianshipWithoutValidEnd() {
        List<Object> invalid =
                List.of("ann", List.of(Map.of("patient", "ann")), List.of(Map.of("patient", "ann", "until", "soon")));

        assertThat(invalid)
                .allSatisfy(claim -> assertThat(refusal(signed(claims("guardian_of", claim))))
                        .isEqualTo(TokenException.Reason.MALFORMED));
    }
}
