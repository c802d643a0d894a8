package health.countersign.lab.years;

import static health.countersign.lab.years.MultiHostConsortium.FOUNDERS;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.LogConfigurator;
import health.countersign.client.EventStream;
import health.countersign.client.Subscription;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.client.OutcomeCollector;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.processes.LongRunning;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the upgrade steps of docs/how-to/upgrade.md for a consortium that an earlier release has founded. All three
 * organizations submit changes throughout, and one subscriber follows the event stream.
 */
@LongRunning
class ConsortiumUpgradeIT {
    private static final int CHANGES_PER_STEP = 5;

    private final Vertx vertx = Vertx.vertx();
    private final OutcomeCollector outcomes = new OutcomeCollector();
    private final Map<String, BackgroundSubmitter> load = new HashMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private MultiHostConsortium consortium;
    private EarlierRelease release;
    private UpgradeRollout rollout;
    private Card shared;

    @AfterEach
    void stopClients() {
        load.values().forEach(BackgroundSubmitter::close);
        await(vertx.close());
    }

    @Test
    void upgradeFrom030UnderLoadLosesNothingAndOldClientsKeepWorking() throws Exception {
        upgradeUnderLoad("9781805c", "relocation");
    }

    @Test
    void upgradeFrom040UnderLoadLosesNothingAndOldClientsKeepWorking() throws Exception {
        upgradeUnderLoad("41ea2709", "large-claims");
    }

    private void upgradeUnderLoad(String commit, String newFeature) throws Exception {
        LogConfigurator.quiet(false);
        try (ScenarioInfrastructure infrastructure = new EmbeddedScenarioInfrastructure();
                MultiHostConsortium founded = new MultiHostConsortium(root, infrastructure);
                EarlierRelease earlier = new EarlierRelease(commit)) {
            consortium = founded;
            release = earlier;
            rollout = new UpgradeRollout(consortium, release);
            rollout.found(infrastructure);
            enableFeaturesOfEarlierRelease();
            startLoad();
            assertOldClientsWork();
            release.succeed(root, export("before.zip", infrastructure));

            upgradeOneProgramAtATime();
            enableNewFeatures(newFeature);
            assertThat(consortiumStatus()).doesNotContain("not enabled");
            awaitMoreChanges();

            assertOldClientsWork();
            assertNothingLost();
            consortium.succeed(export("after.zip", infrastructure));
            consortium.succeed("verify --consortium @lab/consortium.json --pack @before.zip");
            consortium.succeed("verify --consortium @lab/consortium.json --pack @after.zip");
            consortium.succeed("verify --consortium @lab/consortium.json --ledger " + infrastructure.ledger());
        }
    }

    private void enableFeaturesOfEarlierRelease() {
        String fingerprint =
                release.succeed(root, "consortium amend --dir @ward").fingerprint();
        FOUNDERS.forEach(id -> release.succeed(
                root, "consortium agree @ward/amendment.json --dir @%s --fingerprint %s".formatted(id, fingerprint)));
        consortium.awaitNextVersion();
        FOUNDERS.forEach(consortium::awaitVersion);
    }

    private void enableNewFeatures(String newFeature) {
        assertThat(consortiumStatus()).contains("not enabled", newFeature);
        // Two signatures are a majority, so the amendment could take effect before a third member signs it.
        consortium.amend("ward", "", "clinic");
        consortium.awaitVersion("clinic");
    }

    private void startLoad() {
        MemberApiDriver ward = consortium.driver("ward");
        Subscription all = new Subscription(List.of(rollout.notification()), new JsonObject(), Subscription.NOW);
        await(EventStream.follow(vertx, all, () -> Future.succeededFuture(ward.token()), outcomes));
        shared = ward.open();
        for (String id : FOUNDERS) {
            consortium.driver(id).awaitEntries(shared, shared.patient());
            load.put(id, new BackgroundSubmitter(consortium.driver(id), shared));
        }
        awaitMoreChanges();
    }

    private void upgradeOneProgramAtATime() throws IOException {
        FOUNDERS.forEach(id -> upgrade(id, LabProgramKind.VALIDATOR));
        upgrade("ward", LabProgramKind.MEDICAL);
        upgrade("ward", LabProgramKind.NOTIFICATION);
        assertOldClientsWork();
        upgrade("lab", LabProgramKind.MEDICAL);
        upgrade("clinic", LabProgramKind.MEDICAL);
    }

    private void upgrade(String id, LabProgramKind program) {
        rollout.upgrade(id, program);
        awaitMoreChanges();
    }

    /** Waits until each organization has submitted further changes, and until the last of them is committed. */
    private void awaitMoreChanges() {
        Map<String, Integer> targets = new HashMap<>();
        load.forEach((id, submitter) -> targets.put(id, submitter.accepted().size() + CHANGES_PER_STEP));
        targets.forEach((id, target) -> {
            List<String> accepted = until(load.get(id)::accepted, changes -> changes.size() >= target);
            consortium.driver(id).awaitCommitted(accepted.get(target - 1));
        });
    }

    /** Runs the Java client and the command line of the earlier release against the programs of "ward". */
    private void assertOldClientsWork() throws IOException {
        MemberApiDriver ward = consortium.driver("ward");
        String token = release.succeed(root, "token ward --dir @ward").text();
        assertThat(release.runClientExample(root, ward.address(), rollout.notification(), token))
                .contains("event: submitted", "outcome: committed []", "entry: {\"resourceType\":\"Patient\"")
                .contains("versions: 1");

        String entry = UUID.randomUUID().toString();
        Files.write(root.resolve("observation.json"), FhirSamples.observation(entry, shared.patient(), 70));
        release.succeed(
                root,
                "submit --url %s --token %s --card %s --wait 180 @observation.json"
                        .formatted(ward.address(), token, shared.id()));
        consortium.driver("clinic").awaitEntries(shared, entry);
    }

    private void assertNothingLost() throws InterruptedException {
        load.get("clinic").requireNothingLost(consortium.driver("lab"));
        load.get("lab").requireNothingLost(consortium.driver("ward"));
        load.get("ward").requireNothingLost(consortium.driver("clinic"));
        load.values().stream()
                .flatMap(submitter -> submitter.accepted().stream())
                .forEach(change -> await(outcomes.of(change)));
        assertThat(outcomes.streamErrors()).noneMatch(error -> error.contains("gap"));
    }

    private String consortiumStatus() {
        return consortium.succeed("consortium status --dir @ward").text();
    }

    private String export(String pack, ScenarioInfrastructure infrastructure) {
        return "export --dir @lab --out @%s --card %s --ledger %s"
                .formatted(pack, shared.id(), infrastructure.ledger());
    }
}
