package health.countersign.app.command.card;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.CountersignMain;
import health.countersign.processes.JavaCommandBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code countersign submit} in a separate JVM with a small heap. */
@Tag("campaign")
class LargeImportTest {
    /** The program needs more than half of this heap before it has read anything. */
    private static final int HEAP_MIB = 48;

    @TempDir
    private Path folder;

    @AutoClose
    private final FakeFhirServer server = new FakeFhirServer();

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void killProcesses() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void importsExportThatIsThreeTimesLargerThanHeap() throws Exception {
        int resources = BulkExportFixture.write(folder.resolve("export"), 500, 20_000, 7_500);
        assertThat(Files.size(folder.resolve("export/Observation.ndjson"))).isGreaterThan(3L * HEAP_MIB * 1024 * 1024);

        awaitSuccess(start());

        assertThat(server.received()).hasSize(resources);
        assertThat(server.stored()).hasSize(resources);
        assertThat(Files.readAllLines(folder.resolve("out")))
                .filteredOn(line -> line.startsWith("card "))
                .hasSize(500);
        assertThat(Files.readAllLines(folder.resolve("out"))).contains("  committed        %,d".formatted(resources));
        assertThat(Files.readString(folder.resolve("err"))).containsPattern("entries: .* resources/s");
    }

    @Test
    void resumesAfterKillAndLeavesNoPatientDataBehind() throws Exception {
        int resources = BulkExportFixture.write(folder.resolve("export"), 50, 500, 10);
        server.hangAfter(20);
        Process killed = start();
        // A worker sends its next patient only after it has written the checkpoint of its previous patient.
        until(() -> server.heldRequests() == 16);
        killed.destroyForcibly().waitFor();
        Set<String> committed = server.stored();
        assertThat(folder.resolve("temp")).isEmptyDirectory();

        server.recover();
        awaitSuccess(start());

        assertThat(server.received()).hasSize(resources - committed.size()).doesNotContainAnyElementsOf(committed);
        assertThat(server.stored()).hasSize(resources);
        assertThat(Files.readString(folder.resolve("err"))).contains("skipped 240 entries");
        assertThat(folder.resolve("state")).isEmptyDirectory();
    }

    @Test
    void doesNotSendEarlierPartsOfAPatientAgainForAResourceThatRefersToThem() throws Exception {
        int observations = 20_500;
        String observation =
                "{\"resourceType\":\"Observation\",\"id\":\"o%d\",\"subject\":{\"reference\":\"Patient/p\"}%s}";
        List<String> lines = new ArrayList<>(List.of("{\"resourceType\":\"Patient\",\"id\":\"p\"}"));
        IntStream.range(0, observations).forEach(i -> lines.add(observation.formatted(i, "")));
        lines.add(observation.formatted(observations, ",\"derivedFrom\":[{\"reference\":\"Observation/o0\"}]"));
        Files.write(Files.createDirectory(folder.resolve("export")).resolve("all.ndjson"), lines);

        awaitSuccess(start(256));

        assertThat(server.received())
                .filteredOn(name -> name.startsWith("Observation"))
                .hasSize(observations + 1);
        assertThat(Files.readAllLines(folder.resolve("out"))).contains("  committed        20,502");
        assertThat(server.preferencesWithPatient())
                .extracting(header -> header.contains("import=continued"))
                .containsExactly(false, true);
    }

    private Process start() throws IOException {
        return start(HEAP_MIB);
    }

    private Process start(int heapMib) throws IOException {
        Files.createDirectories(folder.resolve("temp"));
        List<String> command = JavaCommandBuilder.command(
                CountersignMain.class.getName(),
                List.of(
                        "-Xmx" + heapMib + "m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1"),
                List.of(
                        "submit",
                        "--url=" + server.url(),
                        "--token=test",
                        "--temp-dir=temp",
                        "--state-dir=state",
                        "export"));
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile())
                .start();
        processes.add(process);
        return process;
    }

    private void awaitSuccess(Process process) throws Exception {
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue())
                .as(Files.readString(folder.resolve("err")) + Files.readString(folder.resolve("out")))
                .isZero();
    }
}
