package health.countersign.lab.years;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.LogConfigurator;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.processes.CommandRunner;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.LongRunning;
import health.countersign.processes.ProcessSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a consortium in which one organization still runs the previous release. The test builds that release from an
 * earlier Git commit.
 */
@LongRunning
class NotUpgradedIT {
    private static final String RELEASE = "5511a7d0";
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private final List<DetachedProcess> released = new ArrayList<>();
    private Path launcher;
    private MultiHostConsortium consortium;

    /**
     * Checks out and builds the previous release. The build is cached in a directory shared with the tools in {@code
     * infra/compare}.
     */
    @BeforeEach
    void buildTheRelease() {
        String commit = CommandRunner.run(ROOT, "git", "rev-parse", RELEASE).strip();
        Path tree = Path.of(System.getProperty("user.home"), ".cache", "countersign", "compare", commit);
        launcher = tree.resolve("countersign");
        if (Files.notExists(launcher)) {
            CommandRunner.run(ROOT, "git", "clone", "-q", ROOT.toString(), tree.toString());
            CommandRunner.run(tree, "git", "checkout", "-q", commit);
        }
        CommandRunner.run(tree, launcher.toString(), "--version");
    }

    @AfterEach
    void killReleasedProcesses() {
        released.forEach(DetachedProcess::kill);
    }

    @Test
    void oldReleaseCannotSignAndRecoversFromMissedEpochAfterUpgrade() throws Exception {
        LogConfigurator.quiet(false);
        try (ScenarioInfrastructure infrastructure = new EmbeddedScenarioInfrastructure();
                MultiHostConsortium founded = new MultiHostConsortium(root, infrastructure)) {
            consortium = founded;
            consortium.found();
            consortium.removePrivacySetting("clinic");
            MemberApiDriver ward = consortium.driver("ward");
            MemberApiDriver clinic = consortium.driver("clinic");
            Card card = ward.open();
            DetachedProcess old = downgrade();
            DetachedProcess validator = startRelease(LabProgramKind.VALIDATOR);
            String fingerprint = consortium.propose("ward", "").fingerprint();
            String signing = "consortium agree @ward/amendment.json --dir @clinic --fingerprint " + fingerprint;
            assertThat(consortium.run(signing).text()).contains("does not support amendments; upgrade it first");
            ward.awaitEntries(card, clinic.addObservation(card));

            upgrade(old);
            consortium.succeed(signing);
            DetachedProcess outdated = downgrade();
            consortium.agree(fingerprint, "lab");
            validator.terminate(MultiHostConsortium.TIMEOUT);
            consortium.awaitNextVersion();
            String missed = ward.addObservation(card);
            until(() -> outdated.logTail(200).contains("failed verification"));
            assertThat(clinic.get(card.path() + "/history").json().getJsonArray("changes"))
                    .hasSize(2);

            upgrade(outdated);
            consortium.awaitVersion("clinic");
            ward.awaitEntries(card, clinic.addObservation(card));
            clinic.awaitEntries(card, missed);
            eventually(() -> {
                assertThat(clinic.get(card.path() + "/history").json().getJsonArray("changes"))
                        .hasSize(4);
                assertThat(clinic.get(card.path()).json().getJsonArray("flags")).isEmpty();
            });
            consortium.succeed("verify --consortium @lab/consortium.json --ledger " + infrastructure.ledger());
        }
    }

    /** Restarts the clinic's service with the previous release, keeping its database. */
    private DetachedProcess downgrade() {
        consortium.service("clinic").process().terminate(MultiHostConsortium.TIMEOUT);
        DetachedProcess service = startRelease(LabProgramKind.MEDICAL);
        service.await("was ready", MultiHostConsortium.TIMEOUT, consortium.service("clinic")::isReady);
        return service;
    }

    private void upgrade(DetachedProcess old) {
        old.terminate(MultiHostConsortium.TIMEOUT);
        consortium.service("clinic").restart();
        consortium.service("clinic").awaitReady();
    }

    private DetachedProcess startRelease(LabProgramKind program) {
        List<String> command = List.of(
                launcher.toString(),
                "run",
                program.toString(),
                "--settings",
                consortium.settings("clinic", program).toString());
        DetachedProcess process = DetachedProcess.start(new ProcessSpec(
                "released-" + released.size(),
                command,
                Map.of("JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1"),
                consortium.path("logs")));
        released.add(process);
        return process;
    }
}
