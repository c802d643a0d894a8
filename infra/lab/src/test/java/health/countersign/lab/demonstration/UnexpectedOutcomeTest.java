package health.countersign.lab.demonstration;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Checks that a demonstration reports success only if the consortium did what the demonstration announced. */
class UnexpectedOutcomeTest {
    @Test
    void failureAndTimeoutAreUnexpectedOutcomes() {
        JsonObject failed = DemonstrationRunner.run(
                steps -> {
                    throw new IOException("the disk is full");
                },
                step -> {});
        JsonObject late = DemonstrationRunner.run(
                steps -> {
                    throw new TimeoutException();
                },
                step -> {});

        assertThat(List.of(failed, late)).noneMatch(result -> result.getBoolean("expected"));
        assertThat(failed.getString("detail")).contains("the disk is full");
        assertThat(late.getString("detail")).contains("within 30 seconds");
    }

    @Test
    void onlyAnotherOrganizationsAllergyIsTheExpectedWarning() {
        assertThat(isExpected(warning("allergy", "hospital-a"))).isTrue();
        assertThat(isExpected(warning("allergy", "hospital-b"))).isFalse();
        assertThat(isExpected(warning("duplicate-medication", "hospital-a"))).isFalse();
        assertThat(isExpected()).isFalse();
    }

    private static boolean isExpected(JsonObject... warnings) {
        List<DemonstrationStep> steps = new ArrayList<>();
        DemonstrationResult result = AllergyWarningDemonstration.conclude(List.of(warnings), steps::add);
        assertThat(steps).as("every warning is shown").hasSize(warnings.length);
        return result.expected();
    }

    private static JsonObject warning(String kind, String author) {
        return JsonObject.of(
                "kind", kind, "summary", "text", "evidence", JsonArray.of(JsonObject.of("author", author)));
    }
}
