package health.countersign.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the JavaScript modules for prior authorizations. */
class AuthorizationModulesTest {
    @Test
    void requestsAndDecisionsHaveTheEnteredValues(@TempDir Path directory) throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "authorization.mjs")
                        .run("authorization.mjs", List.of()))
                .contains("fail 0");
    }
}
