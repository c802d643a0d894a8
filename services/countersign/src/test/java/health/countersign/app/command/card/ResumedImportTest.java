package health.countersign.app.command.card;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Interrupts {@code countersign submit} with server failures, and runs it again. */
@Tag("campaign")
class ResumedImportTest {
    private static final int PATIENTS = 60;
    private static final int RESOURCES = 4 * PATIENTS;

    @TempDir
    private Path folder;

    @AutoClose
    private final FakeFhirServer server = new FakeFhirServer();

    @BeforeEach
    void writeExport() throws IOException {
        BulkExportFixture.write(folder.resolve("export"), PATIENTS, 2 * PATIENTS, 5);
    }

    @Test
    void stopsDuringOutageAndThenSendsOnlyTheRest() throws IOException {
        server.failAfter(5, 503);
        submit().is(ExitCode.NOT_YET, "stopped, because", "committed        20", "not decided yet  220", "to resume");
        Set<String> committed = server.stored();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log())))
                .isEqualTo("rw-------");
        assertThat(Files.readString(log())).doesNotContain("Secret", "Patient", "Observation");

        server.recover();
        CommandResult resumed = submit().is(ExitCode.OK, "skipped 20 entries", "committed        220");

        assertThat(resumed.lines()).contains("  already there    20").hasSize(PATIENTS + 3);
        assertThat(server.received()).hasSize(220).doesNotContainAnyElementsOf(committed);
        assertThat(folder.resolve("state")).isEmptyDirectory();
    }

    @Test
    void resumesAfterTokenExpired() {
        server.failAfter(5, 401);
        submit().is(ExitCode.NO, "stopped, because");

        server.recover();

        submit().is(ExitCode.OK, "skipped 20 entries");
    }

    @Test
    void sendsEverythingAgainAfterCompleteRun() {
        submit().ok();
        server.recover();

        assertThat(submit().ok().text()).doesNotContain("skipped");
        assertThat(server.received()).hasSize(RESOURCES);
    }

    @Test
    void sendsChangedPatientAgain() throws IOException {
        String observation = interruptAndPickObservation();
        replaceStatus(observation, "final", "amended");

        submit().is(ExitCode.OK, "skipped 16 entries", "no longer apply");

        assertThat(server.received()).contains("Observation/" + observation);
    }

    @Test
    void doesNotSkipInputThatWasChangedAndChangedBack() throws IOException {
        String observation = interruptAndPickObservation();
        replaceStatus(observation, "final", "amended");
        server.failAfter(20, 503);
        submit().is(ExitCode.NOT_YET);
        replaceStatus(observation, "amended", "final");
        server.recover();

        submit().ok();

        assertThat(server.received()).contains("Observation/" + observation);
    }

    @Test
    void skipsNothingIfServerLostItsData() {
        interruptAndPickObservation();
        server.loseAllData();

        submit().is(ExitCode.OK, "no longer apply", "committed        " + RESOURCES);
    }

    @Test
    void skipsNothingForAnotherTarget() {
        interruptAndPickObservation();

        submit("--as", "clinic").ok();

        assertThat(server.received()).hasSize(RESOURCES);
    }

    @Test
    void sendsRefusedResourceAgainWithItsReferenceTargets() throws IOException {
        replaceStatus("o0", "final", "refuse");
        server.failAfter(PATIENTS - 1, 503);
        submit().is(ExitCode.NO);
        server.recover();

        submit().is(ExitCode.NO, "Observation/o0 in Observation.ndjson");

        assertThat(server.received())
                .contains("Patient/p0", "Encounter/e0", "Observation/o0")
                .doesNotContain("Observation/o" + PATIENTS);
    }

    @Test
    void ignoresCheckpointThatWasCutOff() throws IOException {
        interruptAndPickObservation();
        String text = Files.readString(log());
        Files.writeString(log(), text.substring(0, text.length() - 10));

        submit().is(ExitCode.OK, "skipped 16 entries");

        assertThat(server.stored()).hasSize(RESOURCES);
    }

    @Test
    void deletesAbandonedCheckpoints() throws IOException {
        interruptAndPickObservation();
        Files.setLastModifiedTime(log(), FileTime.fromMillis(1_000_000));

        submit("--as", "clinic").ok();

        assertThat(folder.resolve("state")).isEmptyDirectory();
    }

    @Test
    void storesOriginalOfDocumentWhoseResourcesAreSkipped() throws IOException {
        Files.writeString(folder.resolve("export/A.json"), """
            {"resourceType": "Bundle", "type": "document", "timestamp": "2026-03-01T10:00:00Z", "entry": [
              {"resource": {"resourceType": "Composition", "id": "c", "subject": {"reference": "Patient/d"}}},
              {"resource": {"resourceType": "Patient", "id": "d"}}]}
            """);
        server.failAfter(PATIENTS + 1, 503);
        submit().is(ExitCode.OK, "the original is not stored", "to resume");
        server.recover();

        submit().is(ExitCode.OK, "the original is DocumentReference/");

        assertThat(server.received()).hasSize(1);
    }

    @Test
    void importsWithoutCheckpointsIfStateDirectoryIsUnusable() throws IOException {
        Files.writeString(folder.resolve("state"), "not a directory");

        submit().is(ExitCode.OK, "cannot use checkpoints", "committed        " + RESOURCES);
    }

    @Test
    void rejectsMissingTemporaryDirectory() {
        submit("--temp-dir", folder.resolve("missing").toString()).is(ExitCode.USAGE, "--temp-dir");
    }

    @Test
    void groupResourceDoesNotJoinItsPatients() throws IOException {
        Files.writeString(folder.resolve("export/Patient.ndjson"), """
            {"resourceType": "Group", "id": "all", "type": "person", "actual": true, "member": [\
            {"entity": {"reference": "Patient/p0"}}, {"entity": {"reference": "Patient/p1"}}]}
            """, APPEND);

        CommandResult result = submit().is(ExitCode.NO, "unsupported resource type: Group");

        assertThat(result.cards()).hasSize(PATIENTS);
        assertThat(server.received()).hasSize(RESOURCES);
    }

    /** Interrupts an import after five patients, and returns the id of a committed Observation. */
    private String interruptAndPickObservation() {
        server.failAfter(5, 503);
        submit().is(ExitCode.NOT_YET);
        server.recover();
        return server.stored().stream()
                .filter(name -> name.startsWith("Observation/"))
                .findFirst()
                .orElseThrow()
                .substring("Observation/".length());
    }

    private void replaceStatus(String observation, String from, String to) throws IOException {
        Path file = folder.resolve("export/Observation.ndjson");
        String prefix = "\"" + observation + "\",\"status\":\"";
        Files.writeString(file, Files.readString(file).replace(prefix + from, prefix + to));
    }

    private Path log() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("state"))) {
            return files.findFirst().orElseThrow();
        }
    }

    private CommandResult submit(String... options) {
        List<String> command = List.of(
                "submit",
                "--url=" + server.url(),
                "--token=test",
                "--wait=0",
                "--state-dir=" + folder.resolve("state"),
                folder.resolve("export").toString());
        return CommandResult.run(
                Stream.concat(command.stream(), Stream.of(options)).toArray(String[]::new));
    }
}
