package health.countersign.lab.years;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.LogConfigurator;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.LongRunning;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests a consortium in which one organization still runs a release that does not support amendments. */
@LongRunning
class NotUpgradedIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    @BeforeAll
    static void enableLogs() {
        LogConfigurator.quiet(false);
    }

    @Test
    void oldReleaseCannotSignAndRecoversFromMissedEpochAfterUpgrade() throws Exception {

        try (ScenarioInfrastructure infrastructure = new EmbeddedScenarioInfrastructure();
                MultiHostConsortium consortium = new MultiHostConsortium(root, infrastructure);
                EarlierRelease release = new EarlierRelease("5511a7d0")) {

            consortium.found();
            consortium.removePrivacySetting("clinic");
            MemberApiDriver ward = consortium.driver("ward");
            MemberApiDriver clinic = consortium.driver("clinic");
            Card card = ward.open();
            DetachedProcess old = release.downgrade(consortium, "clinic");
            DetachedProcess validator = release.start(consortium, "clinic", LabProgramKind.VALIDATOR);
            String fingerprint = consortium.propose("ward", "").fingerprint();
            String signing = "consortium agree @ward/amendment.json --dir @clinic --fingerprint " + fingerprint;
            assertThat(consortium.run(signing).text()).contains("does not support amendments; upgrade it first");
            ward.awaitEntries(card, clinic.addObservation(card));

            consortium.upgrade("clinic", old);
            consortium.succeed(signing);
            DetachedProcess outdated = release.downgrade(consortium, "clinic");
            consortium.agree(fingerprint, "lab");
            validator.terminate(MultiHostConsortium.TIMEOUT);
            consortium.awaitNextVersion();
            String missed = ward.addObservation(card);
            until(() -> outdated.logTail(200).contains("failed verification"));
            assertThat(clinic.get(card.path() + "/history").json().getJsonArray("changes"))
                    .hasSize(2);

            consortium.upgrade("clinic", outdated);
            consortium.awaitVersion("clinic");
            ward.awaitEntries(card, clinic.addObservation(card));
            clinic.awaitEntries(card, missed);
            awaitCompleteCopy(clinic, card);
            consortium.succeed("verify --consortium @lab/consortium.json --ledger " + infrastructure.ledger());
        }
    }

    private static void awaitCompleteCopy(MemberApiDriver clinic, Card card) {
        eventually(() -> {
            assertThat(clinic.get(card.path() + "/history").json().getJsonArray("changes"))
                    .hasSize(4);
            assertThat(clinic.get(card.path()).json().getJsonArray("flags")).isEmpty();
        });
    }
}
