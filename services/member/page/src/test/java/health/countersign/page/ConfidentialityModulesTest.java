package health.countersign.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the JavaScript modules for confidentiality labels and emergencies. */
class ConfidentialityModulesTest {

    private static final String SCRIPT = "confidentiality.mjs";

    @Test
    void labelsNameTheirReadersAndEmergenciesNeedAReason(@TempDir Path directory) throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, SCRIPT).run(SCRIPT, List.of()))
                .contains("fail 0");
    }
}
