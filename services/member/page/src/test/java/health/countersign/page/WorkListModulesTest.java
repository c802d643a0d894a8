package health.countersign.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the work lists' JavaScript modules. */
class WorkListModulesTest {
    @Test
    void amountsAndMessageBytesAreExact(@TempDir Path directory) throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "worklists.mjs").run("worklists.mjs", List.of()))
                .contains("fail 0");
    }

    @Test
    void claimDecisionsBalanceAndCitationsVerify(@TempDir Path directory) throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "claim-decisions.mjs")
                        .run("claim-decisions.mjs", List.of()))
                .contains("fail 0");
    }
}
