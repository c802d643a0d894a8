package health.countersign.bigchaindb;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.CommandRunner;
import health.countersign.processes.TestPrerequisiteCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the Go tests of the patch that keeps Tendermint from losing BigchainDB's responses. */
class TendermintPatchIT {
    @Test
    void goTestsPass() {
        TestPrerequisiteCheck.require(NodePrograms.missing());

        // The options are those of the build, so that Go reuses its compiled packages.
        String printed = CommandRunner.run(
                Path.of("../bigchaindb/node/tendermint").toAbsolutePath(),
                Map.of("CGO_ENABLED", "0"),
                List.of("go", "test", "-trimpath", "-mod=readonly", "-count=1", "-v", "."),
                "");

        assertThat(printed).contains("--- PASS: TestEarlyResponseReachesMempool");
    }
}
