package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.CountersignMain;
import health.countersign.platform.ReleasedApiBaseline;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

class ReleasedCommandsTest {
    private static final String LIST = "commands.txt";

    /** The prefixes of the commands that are not available in the product's container images. */
    private static final List<String> LAB_ONLY =
            List.of("up ", "cluster ", "demo ", "load ", "run broker", "run ledger");

    @Test
    void everyCommandLineOfReleasedVersionsIsStillUnderstood() throws Exception {
        assertThat(parseErrors(LabMain.commandLine(), released())).isEmpty();
        ReleasedApiBaseline.write(LIST, ExampleCommandLineGenerator.of(LabMain.commandLine()));
    }

    @Test
    void productAcceptsAllReleasedCommandsExceptLabOnes() throws Exception {
        Stream<String> lines = released().filter(line -> LAB_ONLY.stream().noneMatch(line::startsWith));

        assertThat(parseErrors(CountersignMain.commandLine(), lines)).isEmpty();
    }

    /** Returns the CLI command lines that are recorded for the previous release. */
    private static Stream<String> released() throws IOException {
        return ReleasedApiBaseline.items(LIST).stream();
    }

    private static List<String> parseErrors(CommandLine program, Stream<String> lines) {
        return lines.flatMap(line -> {
                    try {
                        program.parseArgs(line.split(" "));
                        return Stream.of();
                    } catch (ParameterException e) {
                        return Stream.of(line + ": " + e.getMessage());
                    }
                })
                .toList();
    }
}
