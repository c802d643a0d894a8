package health.countersign.lab.canary;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that claims, labeled facts and erased facts reach nobody who must not have them, through any route, feed or
 * stored byte. {@code docs/privacy/reference.md} describes the test, and {@code PlantedLeaksIT} checks that it finds
 * leaks.
 */
class CanaryIT {
    @Test
    void markersAreFoundWhereTheyBelongAndNowhereElse(@TempDir Path directory) throws Exception {
        CanaryRun.Report report = CanaryRun.in(directory);

        assertSoftly(softly -> {
            softly.assertThat(String.join("\n", report.leaks())).as("leaks").isEmpty();
            softly.assertThat(String.join("\n", report.gaps()))
                    .as("gaps in the search")
                    .isEmpty();
        });
    }
}
