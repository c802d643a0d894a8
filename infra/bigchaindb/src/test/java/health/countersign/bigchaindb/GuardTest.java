package health.countersign.bigchaindb;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.CommandRunner;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.TestPrerequisiteCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Runs the Python unit tests of {@code guard.py}, the script that protects a BigchainDB node from transactions that
 * would halt it.
 */
class GuardTest {
    @Test
    void guardUnitTestsPass() {
        TestPrerequisiteCheck.require(
                ExecutableLocator.onPath("python3").isPresent()
                        ? Optional.empty()
                        : Optional.of("the guard's tests need Python 3: apt-get install python3"));

        String printed = CommandRunner.run(
                Path.of("node").toAbsolutePath(),
                Map.of("PYTHONDONTWRITEBYTECODE", "1"),
                List.of("python3", "-m", "unittest"),
                "");

        assertThat(printed).containsPattern("Ran \\d\\d tests").endsWith("OK");
    }
}
