package health.countersign.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the billing tab's JavaScript modules. */
class BillingModulesTest {
    @Test
    void correctionsActionsAndStatementsAreExact(@TempDir Path directory) throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "billing.mjs").run("billing.mjs", List.of()))
                .contains("fail 0");
    }
}
