package health.countersign.lab;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.verify.LaneReport;
import health.countersign.app.verify.LedgerReport;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.processes.ChildJvmProcess;
import health.countersign.processes.LongRunning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Imports new Synthea patients with complete lifetimes and all their claims. Each run has a new random seed, so it
 * tests records that nobody has selected. To repeat a run, pass the options that it printed to Maven.
 */
@LongRunning
class LifetimePatientsIT {
    /** Maven retries a failed test in the same JVM, so the retry gets the same patients. */
    private static final long SEED =
            Long.getLong("lifetimes.seed", ThreadLocalRandom.current().nextLong(1_000_000_000));

    /** A lifetime has 3,000 entries on average, but can have ten times as many. The default leaves time for that. */
    private static final int PATIENTS = Integer.getInteger("lifetimes.patients", 10);

    private static final String OPTIONS = "-Dlifetimes.seed=%d -Dlifetimes.patients=%d".formatted(SEED, PATIENTS);

    /** The demo holds all records in memory, and a single lifetime can have more than 100 MB. */
    private static final Map<String, String> LARGE_HEAP = Map.of("_JAVA_OPTIONS", "-Xmx4g");

    /** The resource types to count after an import, each at an organization that may read it but did not write it. */
    private static final Map<String, String> READERS = Map.of(
            "Patient", "insurer",
            "Encounter", "hospital-b",
            "Observation", "hospital-b",
            "MedicationAdministration", "hospital-b",
            "Claim", "insurer",
            "ExplanationOfBenefit", "billing-office");

    private static SyntheaPatients patients;

    @TempDir
    private Path directory;

    @BeforeAll
    static void generatePatients(@TempDir Path folder) throws IOException {
        System.out.println("To repeat this run of LifetimePatientsIT, use " + OPTIONS);
        patients = SyntheaPatients.generateLifetimes(SEED, PATIENTS, folder);
        System.out.printf("%,d entries, of which %,d are claims%n", patients.entries(), patients.count("Claim"));
        assertThat(patients.count("Patient")).as(OPTIONS).isEqualTo(PATIENTS);
        assertThat(patients.count("Claim")).as(OPTIONS).isPositive();
    }

    @Test
    void demoCommitsEveryEntry() throws Exception {
        String output = run(() -> {}, "demo", "--input", patients.folder().toString(), "--dir", data().toString());

        assertThat(output).as(OPTIONS).containsPattern(row("committed", patients.entries()));
        assertThat(output).as(OPTIONS).contains("all checks passed");
    }

    @Test
    void submitCommitsEveryEntryOnceAcrossProcesses() throws Exception {
        ChildJvmProcess up = ChildJvmProcess.start(
                directory, LabMain.class, "up", "--processes", "--free-ports", "--dir", data().toString());
        try {
            up.awaitOutput("View patient records");
            try (DemoClientSession session = new DemoClientSession(new ConsortiumDirectoryLayout(data()))) {
                submitTwice(up, session.clients());
            }
        } finally {
            // The separate processes stop only if 'up' is not killed.
            up.stop();
        }
    }

    private void submitTwice(ChildJvmProcess up, ConsortiumClients clients) throws Exception {
        assertThat(submit(up)).as(OPTIONS).containsPattern(row("committed", patients.entries()));
        assertStored(clients);
        List<Long> changes = changesPerLane(clients);

        assertThat(submit(up))
                .as(OPTIONS)
                .containsPattern(row("committed", 0))
                .containsPattern(row("already there", patients.entries()));
        assertThat(changesPerLane(clients)).as(OPTIONS).isEqualTo(changes);
    }

    /** Submits all patients without the checkpoints of an earlier run, so that the services receive every entry. */
    private String submit(ChildJvmProcess up) throws Exception {
        Path state = Files.createTempDirectory(directory, "state");
        // The command would wait indefinitely for a service that has exited.
        Runnable requireServices = () -> assertThat(up.output()).as(OPTIONS).doesNotContain("has exited");
        return run(
                requireServices,
                "submit",
                patients.folder().toString(),
                "--dir",
                data().toString(),
                "--state-dir",
                state.toString());
    }

    private static void assertStored(ConsortiumClients clients) {
        READERS.forEach((type, reader) -> eventually(() -> assertThat(count(clients, reader, type))
                .as("%s resources at %s with %s", type, reader, OPTIONS)
                .isEqualTo(patients.count(type))));
    }

    private static long count(ConsortiumClients clients, String reader, String type) {
        return await(clients.retrying()
                        .send(() ->
                                clients.members().of(new OrganizationId(reader)).get("/fhir/" + type + "?_count=1"))
                        .map(ConsortiumFixtures::succeeded))
                .json()
                .getLong("total");
    }

    private static List<Long> changesPerLane(ConsortiumClients clients) {
        LedgerReport ledger = await(clients.audit());
        assertThat(ledger.flaws()).as(OPTIONS).isEmpty();
        return ledger.lanes().stream().map(LaneReport::changes).toList();
    }

    /**
     * Runs a command in its own JVM, so that a command that hangs can be killed, and returns its output.
     *
     * @param check an assertion that is repeated every second while the command runs
     */
    private String run(Runnable check, String... arguments) throws InterruptedException {
        // This limit only detects a hang. It allows about five times the expected duration.
        long timeoutSeconds = 180 + patients.entries() / 30;
        try (ChildJvmProcess command = ChildJvmProcess.start(directory, LARGE_HEAP, LabMain.class, arguments)) {
            boolean ended = false;
            for (long second = 0; second < timeoutSeconds && !ended; second++) {
                check.run();
                ended = command.process().waitFor(1, TimeUnit.SECONDS);
            }
            String output = command.output();
            assertThat(ended)
                    .withFailMessage("%s did not end with %s:%n%s", arguments[0], OPTIONS, output)
                    .isTrue();
            assertThat(command.process().exitValue())
                    .as("exit code of %s with %s:%n%s", arguments[0], OPTIONS, output)
                    .isZero();
            return output;
        }
    }

    private Path data() {
        return directory.resolve("data");
    }

    /** Returns a regular expression for a row of a command's summary. */
    private static String row(String title, long count) {
        return "(?m)^ +%s +%,d$".formatted(title, count);
    }
}
