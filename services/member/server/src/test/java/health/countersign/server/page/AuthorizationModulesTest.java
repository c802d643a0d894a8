package health.countersign.server.page;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.LongRunning;
import health.countersign.server.PasProfileValidator;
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

    @Test
    @LongRunning
    void requestsAndDecisionsConformToThePasProfiles(@TempDir Path directory) throws Exception {
        PasProfileValidator validator = new PasProfileValidator();
        String script = "authorization-bundles.mjs";
        List<String> resources = NodeJsModuleRunner.withVerifier(directory, script)
                .run(script, List.of())
                .lines()
                .toList();

        assertThat(resources).hasSize(4).allSatisfy(json -> {
            String profile = json.contains("ClaimResponse") ? "profile-claimresponse" : "profile-pas-request-bundle";
            assertThat(validator.errors(json, PasProfileValidator.PROFILES + profile))
                    .isEmpty();
        });
    }
}
