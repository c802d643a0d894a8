package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.LogConfigurator;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.processes.ChildJvmProcess;
import health.countersign.processes.LongRunning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** End-to-end test of {@code countersign up --copies 2}. */
@LongRunning
class ReplicatedProgramsIT {
    private static final Pattern PROGRAM = Pattern.compile("(?m)^(\\S+) +(http\\S+)? +management .* process (\\d+)$");
    private static final String AGREEMENT = """
            {"id": "valley", "lanes": 2, "ledger": "embedded", "seal": "2 of (desk, lab, ward)",
             "founders": [
               {"id": "desk", "name": "Billing desk", "roles": ["billing"]},
               {"id": "lab", "name": "Laboratory", "roles": ["medical"]},
               {"id": "ward", "name": "Ward", "roles": ["medical"]}],
             "sections": {
               "identity": {"writers": ["medical"], "readers": ["billing", "medical"],
                            "policy": "all(any(role:medical), any(role:billing))"}}}
            """;

    @TempDir
    private Path directory;

    /** A process as listed in the output of {@code countersign up}. */
    private record Program(String api, ProcessHandle process) {}

    @Test
    void survivesLossOfReplicasAndStopsAllProcessesOnExit() throws Exception {
        LogConfigurator.quiet(false);
        ChildJvmProcess command = up();
        try {
            Map<String, Program> programs = programs(command);
            assertThat(submit(programs.get("ward"))).isZero();

            programs.get("ward").process().destroyForcibly();
            programs.get("desk-validator").process().destroyForcibly();

            assertThat(submit(programs.get("ward-2"))).isZero();
            command.stop();

            assertThat(programs.values()).noneMatch(program -> program.process().isAlive());
        } finally {
            command.stop();
        }
    }

    private ChildJvmProcess up() throws IOException {
        String agreement = Files.writeString(directory.resolve("agreement.json"), AGREEMENT)
                .toString();
        return ChildJvmProcess.start(
                directory,
                LabMain.class,
                "up",
                "--copies",
                "2",
                "--free-ports",
                "--consortium",
                agreement,
                "--dir",
                data());
    }

    private Map<String, Program> programs(ChildJvmProcess command) {
        command.awaitOutput("View patient records");
        Map<String, Program> programs = new TreeMap<>();
        for (Matcher line = PROGRAM.matcher(command.output()); line.find(); ) {
            ProcessHandle process =
                    ProcessHandle.of(Long.parseLong(line.group(3))).orElseThrow();
            programs.put(line.group(1), new Program(line.group(2), process));
        }
        assertThat(programs)
                .containsOnlyKeys(
                        "broker",
                        "desk",
                        "desk-2",
                        "desk-notification",
                        "desk-notification-2",
                        "desk-validator",
                        "lab",
                        "lab-2",
                        "lab-validator",
                        "ledger",
                        "ward",
                        "ward-2");
        return programs;
    }

    /**
     * Creates a card through the given replica of the service. Returns the exit code, which is 0 if the change is
     * committed.
     */
    private int submit(Program service) throws IOException {
        Path patient = Files.write(
                directory.resolve("patient.json"),
                FhirSamples.patient(UUID.randomUUID().toString()));
        return LabMain.commandLine()
                .execute(
                        "submit",
                        "--dir",
                        data(),
                        "--as",
                        "ward",
                        "--url",
                        service.api(),
                        "--wait",
                        "200",
                        patient.toString());
    }

    private String data() {
        return directory.resolve("data").toString();
    }
}
