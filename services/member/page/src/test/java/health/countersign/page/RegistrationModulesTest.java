package health.countersign.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the JavaScript modules for registration, demographics and the readable summary. */
class RegistrationModulesTest {
    @Test
    void editsKeepOtherElementsAndIncompleteChecksAreReported(@TempDir Path directory) throws Exception {
        assertThat(run(directory, "registration.mjs")).contains("fail 0");
    }

    @Test
    void readableSummaryStatesItsGapsAndKeepsTextAsText(@TempDir Path directory) throws Exception {
        assertThat(run(directory, "readable-summary.mjs")).contains("fail 0");
    }

    private static String run(Path directory, String script) throws Exception {
        return NodeJsModuleRunner.withVerifier(directory, script).run(script, List.of());
    }
}
