package health.countersign.lab.start;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.domain.OrganizationId;
import health.countersign.postgres.PostgresServer;
import health.countersign.processes.LongRunning;
import health.countersign.processes.TestPrerequisiteCheck;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports a whole patient with {@code up --postgres}. The changes are large enough to be compressed. */
@LongRunning
class UpPostgresIT {
    private static final OrganizationId READER = new OrganizationId("hospital-b");
    private static final String COUNT = "SELECT count(*) FROM countersign.resources;";

    @TempDir
    Path directory;

    @AfterEach
    void deleteServer() {
        if (Files.exists(serverDirectory())) {
            PostgresServer.start(serverDirectory()).delete();
        }
    }

    @Test
    void restartWithoutTheOptionKeepsTheDatabasesAndRecognizesTheImport() throws IOException {
        TestPrerequisiteCheck.require(() -> {
            PostgresServer.requireInstalled();
            return true;
        });
        String patient = patientFile().toString();

        try (UpFixture up = UpFixture.start(directory, "--postgres")) {
            assertThat(CommandResult.runIn(up.files(), "submit", patient).text())
                    .containsPattern("committed +89");
        }
        assertThat(PostgresServer.find(serverDirectory()))
                .as("the server stops with 'up'")
                .isEmpty();

        try (UpFixture up = UpFixture.start(directory)) {
            assertThat(CommandResult.runIn(up.files(), "submit", patient).text())
                    .containsPattern("committed +0")
                    .containsPattern("already there +89");
            PostgresServer server = PostgresServer.find(serverDirectory()).orElseThrow();
            assertThat(Integer.parseInt(server.execute(READER.value(), COUNT))).isGreaterThan(50);
            assertThat(up.files().view(READER).resolve("view.db")).doesNotExist();
        }
    }

    private Path serverDirectory() {
        return directory.resolve("data").resolve("postgres");
    }

    private Path patientFile() throws IOException {
        try (InputStream json = new GZIPInputStream(getClass().getResourceAsStream("/patients/patient-1.json.gz"))) {
            return Files.write(directory.resolve("patient.json"), json.readAllBytes());
        }
    }
}
