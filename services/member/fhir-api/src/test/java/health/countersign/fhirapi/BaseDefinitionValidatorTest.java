package health.countersign.fhirapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.platform.http.Problem;
import io.vertx.core.Vertx;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class BaseDefinitionValidatorTest {

    @AutoClose
    private static final Vertx VERTX = Vertx.vertx();

    /**
     * An Observation with both a value and a data-absent reason. Its structure is valid, but it violates a FHIR
     * invariant.
     */
    private static final String CONTRADICTION = """
            {"resourceType": "Observation", "status": "final", "code": {"text": "Weight"}, "valueString": "72 kg",
             "dataAbsentReason": {"text": "not asked"}}""";

    private static Optional<Problem> validate(ResourceValidationLevel validation) {
        BaseDefinitionValidator check = new BaseDefinitionValidator();
        check.start(VERTX, validation).await();
        Optional<Problem> problem = check.check(CONTRADICTION.getBytes(UTF_8)).await();
        check.stop().await();
        return problem;
    }

    @Test
    void checksInvariantsOnlyInBaseMode() {
        assertThat(validate(ResourceValidationLevel.STRUCTURE)).isEmpty();
        assertThat(validate(ResourceValidationLevel.BASE)).hasValueSatisfying(problem -> {
            assertThat(problem.status()).isEqualTo(422);
            assertThat(OperationOutcomeIssue.of(problem))
                    .anyMatch(issue -> issue.text().contains("obs-6"));
        });
    }
}
