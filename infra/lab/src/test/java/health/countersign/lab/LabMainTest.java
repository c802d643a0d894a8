package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.CountersignMain;
import health.countersign.app.command.HelpTextTest;
import health.countersign.app.console.Exit;
import health.countersign.app.console.LogFile;
import health.countersign.embedded.DirectoryLock;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The command line in a checkout and in the archive, whose help texts are as good as the product's. */
class LabMainTest extends HelpTextTest {
    private final StringWriter err = new StringWriter();

    @Override
    protected CommandLine program() {
        return LabMain.commandLine();
    }

    private int run(String... arguments) {
        return program().setErr(new PrintWriter(err)).execute(arguments);
    }

    @Test
    void noCommandOfTheProductIsMissing() {
        assertThat(program().getSubcommands().keySet())
                .containsAll(CountersignMain.commandLine().getSubcommands().keySet());
    }

    @Test
    void aDirectoryWithoutConsortiumCanGetOne(@TempDir Path directory) {
        assertThat(run("card", "x", "--dir", directory.toString())).isEqualTo(Exit.UNREACHABLE);
        assertThat(err.toString()).contains("or start one there: countersign up --dir " + directory);
    }

    @Test
    void loadRefusesANumberOfOrganizationsThatItCannotStart() {
        assertThat(run("load", "--organizations", "4")).isEqualTo(Exit.USAGE);
        assertThat(run("load", "--organizations", "60", "--dir", "data")).isEqualTo(Exit.USAGE);
        assertThat(err.toString()).contains("5 to 400 organizations", "either --organizations or --dir");
    }

    @Test
    void demoRefusesADirectoryWithoutBundles(@TempDir Path directory) {
        assertThat(run("demo", "--input", directory.toString())).isEqualTo(Exit.USAGE);
        assertThat(err.toString()).contains("no FHIR bundles");
    }

    @Test
    void aPartThatCannotStartSaysWhyInOneSentence(@TempDir Path directory) {
        DirectoryLock other = DirectoryLock.of(directory);
        try {
            assertThat(run("up", "--processes", "--free-ports", "--dir", directory.toString()))
                    .isEqualTo(Exit.UNREACHABLE);
        } finally {
            other.close();
            LogFile.quiet(false);
        }
        assertThat(err.toString())
                .startsWith("countersign: " + directory + " is in use")
                .hasLineCount(1);
    }
}
