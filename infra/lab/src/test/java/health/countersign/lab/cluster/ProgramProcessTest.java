package health.countersign.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.lab.cluster.ProgramProcess.Program;
import health.countersign.lab.run.LabProgramKind;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramProcessTest {
    @TempDir
    Path logs;

    /**
     * Checks that a stopped program cannot be restarted. Otherwise, a restart that races with a shutdown could start a
     * process that nothing ever stops.
     */
    @Test
    void stoppedProgramCannotBeRestarted() {
        Program settings = new Program("broker", logs.resolve("missing.yaml"), 1);
        ProgramProcess program = ProgramProcess.start(LabProgramKind.BROKER, settings, logs);

        program.stop();

        assertThatThrownBy(program::restart).hasMessage("cannot restart broker: it was stopped permanently");
        assertThat(program.process().isAlive()).isFalse();
    }
}
