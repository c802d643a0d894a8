package health.countersign.platform.auth;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a patient's own token is told apart from a clinician's token that names a patient. */
class PatientContextTokenTest extends TokenFixture {
    @ParameterizedTest
    @CsvSource({
        "Patient/ann, patient/*.read, true",
        "Patient/ann, patient/*.read user/Observation.rs, false",
        "Practitioner/7, patient/*.read, false",
        "https://ehr.example/fhir/PractitionerRole/7, patient/*.read, false"
    })
    void cliniciansTokenWithAPatientContextIsNotThePatients(String user, String scope, boolean isPatient) {
        Map<String, Object> claims = claims("fhirUser", user);
        claims.put("patient", "ann");
        claims.put("scope", scope);

        Caller caller = await(authenticator().authenticate(signed(claims)));

        assertThat(caller.isPatient()).isEqualTo(isPatient);
        assertThat(caller.patients()).containsExactly("ann");
    }
}
