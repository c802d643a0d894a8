package health.countersign.platform.auth;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the permissions that access tokens grant, using the claims and scope names of real issuers. */
class ScopesTest extends TokenFixture {

    /**
     * Each row lists a token's scopes and then the access that they are expected to grant. The second column is the
     * access to the card API. The last four columns are the permissions to read, search, create and delete
     * Observations.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cards:read                                    | read       | ALL     | ALL     | NONE    | NONE
            cards:write                                   | write      | NONE    | NONE    | ALL     | ALL
            system/*.read                                 | read       | ALL     | ALL     | NONE    | NONE
            system/*.write                                | write      | NONE    | NONE    | ALL     | ALL
            user/*.*                                      | read write | ALL     | ALL     | ALL     | ALL
            user/*.cruds                                  | read write | ALL     | ALL     | ALL     | ALL
            system/*.rs                                   | read       | ALL     | ALL     | NONE    | NONE
            system/*.r system/*.s                         | read       | ALL     | ALL     | NONE    | NONE
            system/*.r                                    |            | ALL     | NONE    | NONE    | NONE
            system/*.cu                                   |            | NONE    | NONE    | ALL     | NONE
            system/Observation.rs                         |            | ALL     | ALL     | NONE    | NONE
            system/Observation.write                      |            | NONE    | NONE    | ALL     | ALL
            system/Patient.cruds                          |            | NONE    | NONE    | NONE    | NONE
            patient/*.read                                |            | PATIENT | PATIENT | NONE    | NONE
            patient/Observation.rs                        |            | PATIENT | PATIENT | NONE    | NONE
            patient/*.cruds user/Observation.r            |            | ALL     | PATIENT | PATIENT | PATIENT
            system/Observation.rs?category=laboratory     |            | NONE    | NONE    | NONE    | NONE
            system/Observation.sr                         |            | NONE    | NONE    | NONE    | NONE
            system/Observation.                           |            | NONE    | NONE    | NONE    | NONE
            openid fhirUser launch/patient offline_access |            | NONE    | NONE    | NONE    | NONE
            SYSTEM/*.read system/observation.read         |            | NONE    | NONE    | NONE    | NONE
            """)
    void scopesGrantTheExpectedAccess(
            String scopes,
            String cards,
            FhirPermissionExtent read,
            FhirPermissionExtent search,
            FhirPermissionExtent create,
            FhirPermissionExtent delete) {
        Caller caller = new Caller(
                LAB, Set.copyOf(Arrays.asList(scopes.split(" "))), "x", Optional.of("patient-1"), Instant.now());

        assertThat(List.of(
                        caller.hasScope("cards:read"),
                        caller.hasScope("cards:write"),
                        caller.hasScope("citations:read")))
                .isEqualTo(List.of(
                        cards != null && cards.contains("read"), cards != null && cards.contains("write"), false));
        assertThat(List.of(
                        caller.access(SmartScopeOperation.READ, "Observation"),
                        caller.access(SmartScopeOperation.SEARCH, "Observation"),
                        caller.access(SmartScopeOperation.CREATE, "Observation"),
                        caller.access(SmartScopeOperation.DELETE, "Observation")))
                .containsExactly(read, search, create, delete);
    }

    @Test
    void patientScopesGrantNothingWithoutPatientClaim() {
        Caller caller = new Caller(LAB, Set.of("patient/*.read"), "x", Instant.now());

        assertThat(caller.access(SmartScopeOperation.READ, "Observation")).isEqualTo(FhirPermissionExtent.NONE);
    }

    @Test
    void usesFirstScopeClaimThatIsPresent() throws Exception {

        assertThat(scopes(Map.of("scope", "a  b"))).containsExactlyInAnyOrder("a", "b");
        assertThat(scopes(Map.of("scope", List.of("a", "b")))).containsExactlyInAnyOrder("a", "b");
        assertThat(scopes(Map.of("scp", List.of("a", "b")))).containsExactlyInAnyOrder("a", "b");
        assertThat(scopes(Map.of("scp", "a b", "roles", List.of("c")))).containsExactlyInAnyOrder("a", "b");
        assertThat(scopes(Map.of("scope", 7L, "roles", List.of("c")))).isEmpty();
    }

    /** An app that was granted no scope must not get the roles of its user instead. */
    @Test
    void rolesReplaceAMissingScopeClaimOnlyInAnApplicationsToken() {
        assertThat(scopes(Map.of("sub", "app", "roles", List.of("a", "no b")))).containsExactlyInAnyOrder("a", "no b");
        assertThat(scopes(Map.of("sub", "dr-kim", "roles", List.of("a")))).isEmpty();
    }

    private Set<String> scopes(Map<String, Object> claims) {
        Map<String, Object> all = claims("client_id", "app");
        all.remove("scope");
        all.putAll(claims);
        return await(authenticator().authenticate(signed(all))).scopes();
    }
}
