package health.countersign.defects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The results of running a test twice: once without the injected defect, and once with it.
 *
 * @param hits the number of times that the injected code ran
 */
record DefectTrialResult(NestedTestResult baseline, NestedTestResult withDefect, int hits) {
    static DefectTrialResult of(Defect defect, String test) throws ClassNotFoundException, IOException {
        NestedTestResult baseline = NestedTestResult.of(test);
        try (InjectedDefect injectedDefect = InjectedDefect.inject(defect.target(), defect.advice())) {
            NestedTestResult withDefect = NestedTestResult.of(test);
            return new DefectTrialResult(baseline, withDefect, injectedDefect.hits());
        }
    }

    void assertCaught() {
        assertThat(baseline.failures()).as("without the defect").isEmpty();
        assertThat(baseline.tests()).as("tests that ran").isPositive().isEqualTo(withDefect.tests());
        assertThat(hits).as("how often the planted code was run").isPositive();
        assertThat(withDefect.failures())
                .as("with the defect")
                .isNotEmpty()
                .allSatisfy(DefectTrialResult::assertExpectedFailure);
    }

    /**
     * Asserts that a test failed because of a failed assertion or a timed-out wait. Any other exception would mean that
     * the test detected the injected defect only by accident.
     */
    private static void assertExpectedFailure(Throwable failure) {
        assertThat(failure).isInstanceOfAny(AssertionError.class, ConditionTimeoutException.class);
        if (failure instanceof AssertionError) {
            assertThat(failure).hasNoCause();
        }
    }
}
