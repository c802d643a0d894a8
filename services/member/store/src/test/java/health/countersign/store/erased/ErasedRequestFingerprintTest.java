package health.countersign.store.erased;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.rules.resource.FhirJsonCodec;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ErasedRequestFingerprintTest {
    @Test
    void recognizesAnAuthorizationRequestThatIsResentOnAnotherDay() {
        List<String> erased = request("PA-1", "2027-01-01").stored();

        assertThat(request("PA-1", "2027-02-01").probes()).containsAnyElementsOf(erased);
        assertThat(request("PA-2", "2027-02-01").probes()).doesNotContainAnyElementsOf(erased);
    }

    private static ErasedResourceFingerprints request(String identifier, String day) {
        String claim = """
                {"resourceType": "Claim", "id": "%s", "use": "preauthorization", "created": "%sT10:00:00Z",
                 "identifier": [{"system": "https://ehr.example/requests", "value": "%s"}],
                 "supportingInfo": [{"category": {"coding": [
                   {"system": "https://countersign.health/supporting-info", "code": "pas-request"}]}}]}
                """.formatted(UUID.randomUUID(), day, identifier);
        return ErasedResourceFingerprints.ofEntry(FhirJsonCodec.readExact(claim.getBytes(UTF_8)));
    }
}
