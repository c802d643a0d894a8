package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.CountersignMain;
import health.countersign.app.command.CommandResult;
import health.countersign.app.command.HelpTextTest;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.embedded.DirectoryLock;
import health.countersign.lab.local.LocalPostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Tests the command line of the lab build, which is the variant of Countersign for trying out the product. Its help
 * texts must pass the same checks as those of the production build.
 */
class LabMainTest extends HelpTextTest {

    @Override
    protected CommandLine program() {
        return LabMain.commandLine();
    }

    private CommandResult run(String... arguments) {
        return CommandResult.run(program(), arguments);
    }

    @Test
    void noCommandOfTheProductIsMissing() {
        assertThat(program().getSubcommands().keySet())
                .containsAll(CountersignMain.commandLine().getSubcommands().keySet());
    }

    @Test
    void suggestsUpForDirectoryWithoutConsortium(@TempDir Path directory) {
        run("card", "x", "--dir", directory.toString())
                .is(ExitCode.UNREACHABLE, "or start one there: countersign up --dir " + directory);
        run("load", "--dir", directory.toString()).is(ExitCode.UNREACHABLE, "no consortium has been started");
    }

    @Test
    void loadReportsStoppedConsortiumAndUnknownProcess(@TempDir Path directory) throws IOException {
        run("consortium", "init", directory.toString()).is(ExitCode.OK);
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            URI url = URI.create("http://127.0.0.1:" + notListening.getLocalPort());
            new ProgramAddresses(url.getAuthority(), url, URI.create("ws://" + url.getAuthority()), url, Map.of())
                    .write(new ConsortiumDirectoryLayout(directory).addresses());

            run("load", "--dir", directory.toString(), "--process", "99999999")
                    .is(ExitCode.UNREACHABLE, "countersign up --dir " + directory, "ignoring --process 99999999");
        }
    }

    @Test
    void loadRefusesClaimsWithoutImport() {
        run("load", "--claims").is(ExitCode.USAGE, "--claims requires --import");
    }

    @Test
    void loadRefusesANumberOfOrganizationsThatItCannotStart() {
        run("load", "--organizations", "4").is(ExitCode.USAGE, "5 to 400 organizations");
        run("load", "--organizations", "60", "--dir", "data").is(ExitCode.USAGE, "either --organizations or --dir");
    }

    @Test
    void demoRefusesADirectoryWithoutBundles(@TempDir Path directory) {
        run("demo", "--input", directory.toString()).is(ExitCode.USAGE, "no FHIR bundles");
    }

    @Test
    void upDoesNotMoveAnExistingConsortiumToPostgres(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("consortium.json"), "{}");

        run("up", "--postgres", "--dir", directory.toString()).is(ExitCode.USAGE, "uses SQLite");

        assertThat(directory.resolve("postgres")).doesNotExist();
    }

    @Test
    void loadRejectsSecondsThatWouldHaveNoEffect() {
        run("load", "--seconds", "5").is(ExitCode.USAGE, "requires --fhir");
        run("load", "--fhir", "2", "--seconds", "0").is(ExitCode.USAGE, "at least 1");
        run("load", "--fhir", "2", "--seconds", "5", "--changes", "9").is(ExitCode.USAGE, "--seconds or --changes");
    }

    @Test
    void upDoesNotRunItsPostgresServerWithSeparateProcesses(@TempDir Path directory) throws IOException {
        run("up", "--postgres", "--processes", "--dir", directory.toString()).is(ExitCode.USAGE, "only in one JVM");

        Files.createFile(directory.resolve("countersign-uses-postgres"));
        run("up", "--processes", "--dir", directory.toString()).is(ExitCode.USAGE, "only in one JVM");
    }

    @Test
    void upDoesNotTakeAnUnrelatedFolderForItsPostgresServer(@TempDir Path directory) throws IOException {
        Path unrelated = Files.createDirectory(directory.resolve("postgres"));

        run("up", "--postgres", "--dir", directory.toString()).is(ExitCode.USAGE, "did not create it");

        assertThat(new LocalPostgresServer(new ConsortiumDirectoryLayout(directory)).isEnabled())
                .isFalse();
        assertThat(unrelated).isEmptyDirectory();
    }

    @Test
    void reportsStartupFailureInOneSentence(@TempDir Path directory) {
        DirectoryLock other = DirectoryLock.of(directory);
        try {
            CommandResult result = run("up", "--processes", "--free-ports", "--dir", directory.toString());

            assertThat(result.is(ExitCode.UNREACHABLE).text())
                    .startsWith("countersign: " + directory + " is in use")
                    .hasLineCount(1);
        } finally {
            other.close();
            LogConfigurator.quiet(false);
        }
    }
}
