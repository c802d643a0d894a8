package health.countersign.server.page;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.page.NodeJsModuleRunner;
import health.countersign.processes.LongRunning;
import health.countersign.server.PasProfileValidator;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validates the requests and decisions that the record page builds for prior authorizations. */
class AuthorizationBundlesTest {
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
