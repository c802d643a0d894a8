package health.countersign.platform.auth;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a patient's own token is told apart from a clinician's token that names a patient. */
class PatientContextTokenTest extends TokenFixture {
    @ParameterizedTest
    @CsvSource({
        "Patient/ann, patient/*.read, true",
        "Patient/ann, patient/*.read user/Observation.rs, true",
        "https://ehr.example/fhir/Patient/ann/_history/3, patient/*.read, true",
        "Practitioner/7, patient/*.read, false",
        "Practitioner/7/_history/3, patient/*.read, false",
        "Practitioner/7?_format=json, patient/*.read, false",
        "Device/7, patient/*.read system/*.rs, false",
        "dr.kim, patient/*.read user/*.rs, false",
        "https://ehr.example/fhir/PractitionerRole/7, patient/*.read, false"
    })
    void cliniciansTokenWithAPatientContextIsNotThePatients(String user, String scope, boolean isPatient) {
        Map<String, Object> claims = claims("fhirUser", user);
        claims.put("patient", "ann");
        claims.put("scope", scope);

        Caller caller = await(authenticator().authenticate(signed(claims)));

        assertThat(caller.isPatient()).isEqualTo(isPatient);
        assertThat(caller.isGuardian()).isFalse();
        assertThat(caller.patients()).containsExactly("ann");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RelatedPerson/ann",
                "Person/7",
                "Patient/mother",
                "Patient/mother/_history/ann",
                "https://ehr.example/fhir/RelatedPerson/7/_history/2",
                "https://ehr.example/fhir/RelatedPerson/7?next=/Practitioner/7"
            })
    void userWhoIsNeitherThePatientNorStaffIsAGuardian(String user) {
        Map<String, Object> claims = claims("fhirUser", user);
        claims.putAll(Map.of("patient", "ann", "scope", "patient/*.read user/*.cruds cards:read"));

        Caller caller = await(authenticator().authenticate(signed(claims)));

        assertThat(caller.guardianOf()).contains(Set.of("ann"));
        assertThat(caller.isPatient()).isFalse();
        assertThat(caller.hasScope("cards:read")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "name, Ann",
        "sub, ann",
        "fhirUser, ''",
        "fhirUser, ann",
        "fhirUser, Device/7",
        "profile, https://login.example/People/ann",
        "profile, Practitioner/7"
    })
    void userWhomTheTokenDoesNotIdentifyIsNeitherThePatientNorAGuardian(String claim, String value) {
        Map<String, Object> claims = claims(claim, value);
        claims.putAll(Map.of("patient", "ann", "scope", "openid fhirUser launch patient/*.read"));

        Caller caller = await(authenticator().authenticate(signed(claims)));

        assertThat(caller.isPatient()).isFalse();
        assertThat(caller.isGuardian()).isFalse();
        assertThat(caller.patients()).containsExactly("ann");
        assertThat(caller.role()).isEqualTo(CallerRole.UNIDENTIFIED);
    }

    /** Neither the patient nor a guardian has these scopes, so omitting the user must not grant them. */
    @ParameterizedTest
    @ValueSource(strings = {"emergency:request", "emergencies:write", "citations:read", "reads:read"})
    void unidentifiedUserActsOnlyThroughPatientScopes(String scope) {
        Map<String, Object> claims = claims("patient", "ann");
        claims.put("scope", "patient/*.read " + scope);
        assertThat(await(authenticator().authenticate(signed(claims))).hasScope(scope))
                .isFalse();

        claims.put("fhirUser", "Practitioner/7");
        assertThat(await(authenticator().authenticate(signed(claims))).hasScope(scope))
                .isTrue();
    }

    @Test
    void patientDoesNotBecomeStaffThroughUserScopes() {
        Map<String, Object> claims = claims("fhirUser", "Patient/ann");
        claims.putAll(Map.of("patient", "ann", "scope", "patient/*.read user/*.rs cards:write"));

        Caller caller = await(authenticator().authenticate(signed(claims)));

        assertThat(caller.scopes()).containsExactly("patient/*.read");
    }

    @Test
    void localIssuerNamesThePatientAsTheUser() {
        assertThat(await(authenticator().authenticate(issuer.issueToPatient(AUDIENCE, LAB, "ann")))
                        .isPatient())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "fhirUser, RelatedPerson/7, false",
        "fhirUser, Patient/ann, false",
        "fhirUser, Person/7, false",
        "profile, https://login.example/Person/kim, false",
        "profile, RelatedPerson/7, false",
        "fhirUser, Device/7, true",
        "profile, https://login.example/People/kim, true"
    })
    void withoutAPatientClaimOnlyPrivatePersonsLoseTheirScopes(String claim, String user, boolean readsCards) {
        Map<String, Object> claims = claims(claim, user);
        claims.put("scope", "user/*.rs");

        assertThat(await(authenticator().authenticate(signed(claims))).hasScope("cards:read"))
                .isEqualTo(readsCards);
    }

    @Test
    void fhirUserDoesNotExtendAGuardianshipThatHasEnded() {
        Map<String, Object> claims =
                claims("guardian_of", List.of(Map.of("patient", "ann", "until", "2020-01-01T00:00:00Z")));
        claims.putAll(Map.of("patient", "ann", "fhirUser", "Patient/mother"));

        assertThat(await(authenticator().authenticate(signed(claims))).patients())
                .isEmpty();
        assertThat(Authenticator.userPatient(signed(claims))).isEmpty();
    }
}
