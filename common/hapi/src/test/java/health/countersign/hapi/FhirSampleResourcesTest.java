package health.countersign.hapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.StructureValidator;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that valid third-party resources pass the structure validation. */
class FhirSampleResourcesTest {
    @Test
    void patientsPass() throws IOException {
        assertThat(FhirSampleResources.ofPatients())
                .hasSizeGreaterThan(800)
                .allSatisfy(resource ->
                        assertThat(StructureValidator.r4().check(resource)).isEmpty());
    }

    @Test
    void examplesOfHl7Pass() throws IOException {
        Map<String, JsonNode> examples = FhirSampleResources.examples();

        // Exclude this invalid example: it lacks linkId, which R4 requires.
        assertThat(examples.remove("bundle-questionnaire.json")).isNotNull();

        assertThat(examples)
                .hasSizeGreaterThan(60)
                .allSatisfy((file, resource) ->
                        assertThat(StructureValidator.r4().check(resource)).isEmpty());
    }

    @Test
    void acceptsCasesThatHl7ValidatorAccepts() throws IOException {
        Map<String, JsonNode> cases = FhirSampleResources.accepted();

        assertThat(cases)
                .hasSizeGreaterThan(60)
                .allSatisfy((file, resource) ->
                        assertThat(StructureValidator.r4().check(resource)).isEmpty());
    }
}
