package health.countersign.defects;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import health.countersign.lab.canary.CanaryRun;
import health.countersign.processes.LongRunning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disables all privacy protections at once, and checks that the canary test reports the leak of each. */
@LongRunning
class PlantedLeaksIT {
    @Test
    void canaryTestReportsTheLeakOfEachDefect(@TempDir Path directory) throws Exception {
        List<InjectedDefect> injected = new ArrayList<>();
        try {
            for (LeakDefect defect : LeakDefect.values()) {
                injected.add(defect.inject());
            }
            CanaryRun.Report report = CanaryRun.in(directory);

            assertSoftly(softly -> Stream.of(LeakDefect.values())
                    .forEach(defect -> softly.assertThat(report.leaks().stream().anyMatch(defect::isReportedBy))
                            .as("%s is reported; the gaps in the search are %s", defect, report.gaps())
                            .isTrue()));
        } finally {
            for (InjectedDefect defect : injected) {
                defect.close();
            }
        }
    }
}
