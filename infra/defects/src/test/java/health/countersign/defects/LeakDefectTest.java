package health.countersign.defects;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Notices in every build if a change has outdated a defect of the long-running {@link PlantedLeaksIT}. */
@Tag("campaign")
class LeakDefectTest {
    @ParameterizedTest(name = "{0}")
    @EnumSource
    void canBeInjectedAndIsInTheReadme(LeakDefect defect) throws Exception {
        defect.inject().close();

        assertThat(Files.readAllLines(Path.of("README.md"))).contains(defect.row());
    }
}
