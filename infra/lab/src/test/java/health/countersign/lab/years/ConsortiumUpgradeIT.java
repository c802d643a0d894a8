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
import health.countersign.postgres.PostgresServer;
import health.countersign.processes.LongRunning;
import health.countersign.processes.TestPrerequisiteCheck;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows the upgrade steps of docs/upgrade.md for a consortium that an earlier release has founded. */
@LongRunning
class ConsortiumUpgradeIT {
    private static final int CHANGES_PER_STEP = 5;
    private static final List<String> WITH_POSTGRES_AND_GATEWAY = List.of("clinic", "ward");

    private final Vertx vertx = Vertx.vertx();
    private final OutcomeCollector outcomes = new OutcomeCollector();
    private final Map<String, BackgroundSubmitter> load = new HashMap<>();
    private final Map<String, GatewayUpgradeScenario> gateways = new HashMap<>();
    private final List<SharingRulesScenario> sharingRules = new ArrayList<>();
    private final ScenarioInfrastructure infrastructure = new EmbeddedScenarioInfrastructure();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private MultiHostConsortium consortium;
    private EarlierRelease release;
    private UpgradeRollout rollout;
    private Card shared;
    private PostgresServer postgres;

    @AfterEach
    void stopClientsAndPrograms() {
        load.values().forEach(BackgroundSubmitter::close);
        gateways.values().forEach(GatewayUpgradeScenario::close);
        if (release != null) {
            release.close();
            consortium.close();
        }
        if (postgres != null) {
            postgres.delete();
        }
        infrastructure.close();
        await(vertx.close());
    }

    /** All three organizations submit changes throughout, and one subscriber follows the event stream. */
    @Test
    void rollingUpgradeUnderLoadLosesNothingAndOldClientsKeepWorking(@TempDir Path postgresDirectory) throws Exception {
        startEarlierRelease(EarlierRelease.PREVIOUS, postgresDirectory);
        recordSharingRules();
        for (String id : WITH_POSTGRES_AND_GATEWAY) {
            gateways.put(id, new GatewayUpgradeScenario(consortium, release, rollout, id));
        }
        assertGatewaysAndSharingRulesWork();
        rollout.backUp();
        startLoad();

        upgradeValidatorsAndWard();
        assertGatewaysAndSharingRulesWork();
        gateways.get("ward").upgrade();
        rollout.process("lab", LabProgramKind.MEDICAL).kill();
        consortium.start("lab", LabProgramKind.MEDICAL).awaitReady();
        awaitMoreChanges();
        assertGatewaysAndSharingRulesWork();
        upgrade("clinic", LabProgramKind.MEDICAL);
        gateways.get("clinic").upgrade();
        assertGatewaysAndSharingRulesWork();

        assertOldClientsWork();
        // "lab" has no part in the claims, so it can count only those from before the amendment.
        for (GatewayUpgradeScenario gateway : gateways.values()) {
            gateway.assertDeliveredOnce(consortium.driver("lab"));
        }
        enableRelationships();
        assertNothingLost();
        assertPacksAndLedgerVerify();
    }

    /** The programs of 0.4.0 never run beside the current ones. Their data includes PostgreSQL databases. */
    @Test
    void dataOf040OpensWhenAllMembersUpgradeTogether(@TempDir Path postgresDirectory) throws Exception {
        startEarlierRelease("41ea2709", postgresDirectory);
        recordSharingRules();
        MemberApiDriver lab = consortium.driver("lab");
        startSubmitters(lab);
        awaitMoreChanges();
        KilledServiceScenario killed = new KilledServiceScenario(consortium, rollout, "lab");
        killed.kill();
        load.values().forEach(BackgroundSubmitter::close);
        WITH_POSTGRES_AND_GATEWAY.forEach(id -> rollout.stop(id, LabProgramKind.MEDICAL));
        FOUNDERS.forEach(id -> rollout.stop(id, LabProgramKind.VALIDATOR));
        rollout.stop("ward", LabProgramKind.NOTIFICATION);

        killed.startCurrentRelease();
        WITH_POSTGRES_AND_GATEWAY.forEach(
                id -> consortium.start(id, LabProgramKind.MEDICAL).awaitReady());
        consortium.start("lab", LabProgramKind.VALIDATOR).awaitReady();
        assertThat(consortiumStatus()).contains("not enabled", "large-claims");
        // Two signatures are a majority, so the amendment could take effect before a third member signs it.
        consortium.amend("ward", "", "clinic");
        consortium.awaitVersion("clinic");

        load.get("lab").accepted().forEach(lab::awaitCommitted);
        assertGatewaysAndSharingRulesWork();
        consortium.succeed("verify --consortium @lab/consortium.json --ledger " + infrastructure.ledger());
    }

    private void startEarlierRelease(String commit, Path postgresDirectory) throws IOException {
        LogConfigurator.quiet(false);
        consortium = new MultiHostConsortium(root, infrastructure);
        release = new EarlierRelease(commit);
        rollout = new UpgradeRollout(consortium, release);
        rollout.found("billing", "insurance");
        postgres = TestPrerequisiteCheck.require(() -> PostgresServer.start(postgresDirectory));
        for (String id : WITH_POSTGRES_AND_GATEWAY) {
            rollout.usePostgres(id, postgres);
            release.succeed(root, "consortium add-gateway %s --dir @%s".formatted(id, id));
        }
        rollout.startPrograms(infrastructure);
        rollout.enableFeatures();
    }

    /** Gives each organization each role once, so that both releases and both databases write and read. */
    private void recordSharingRules() {
        MemberApiDriver ward = consortium.driver("ward");
        MemberApiDriver lab = consortium.driver("lab");
        MemberApiDriver clinic = consortium.driver("clinic");
        sharingRules.add(new SharingRulesScenario(ward, lab, clinic));
        sharingRules.add(new SharingRulesScenario(lab, clinic, ward));
        sharingRules.add(new SharingRulesScenario(clinic, ward, lab));
    }

    /** Runs the checks concurrently, because they mostly wait for commits. */
    private void assertGatewaysAndSharingRulesWork() {
        List<Runnable> checks = new ArrayList<>();
        sharingRules.forEach(rules -> checks.add(rules::assertEnforced));
        gateways.values().forEach(gateway -> checks.add(gateway::assertDelivers));
        checks.stream().map(CompletableFuture::runAsync).toList().forEach(CompletableFuture::join);
    }

    /** Starts the load, checks the clients against the earlier release, and exports a pack with it. */
    private void startLoad() throws IOException {
        MemberApiDriver ward = consortium.driver("ward");
        Subscription all = new Subscription(List.of(rollout.notification()), new JsonObject(), Subscription.NOW);
        await(EventStream.follow(vertx, all, () -> Future.succeededFuture(ward.token()), outcomes));
        startSubmitters(ward);
        awaitMoreChanges();
        assertOldClientsWork();
        release.succeed(root, export("before.zip"));
    }

    /** Opens a card, to which every organization then keeps writing. */
    private void startSubmitters(MemberApiDriver opener) {
        shared = opener.open();
        for (String id : FOUNDERS) {
            consortium.driver(id).awaitEntries(shared, shared.patient());
            load.put(id, new BackgroundSubmitter(consortium.driver(id), shared));
        }
    }

    private void upgradeValidatorsAndWard() throws IOException {
        FOUNDERS.forEach(id -> upgrade(id, LabProgramKind.VALIDATOR));
        upgrade("ward", LabProgramKind.MEDICAL);
        upgrade("ward", LabProgramKind.NOTIFICATION);
        assertOldClientsWork();
    }

    private void upgrade(String id, LabProgramKind program) {
        rollout.upgrade(id, program);
        awaitMoreChanges();
    }

    private void enableRelationships() {
        assertThat(consortiumStatus()).contains("not enabled: admission, relationships.");
        consortium.amend("ward", "", "clinic");
        consortium.awaitVersion("clinic");
        assertThat(consortiumStatus()).doesNotContain("not enabled");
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

    private void assertPacksAndLedgerVerify() {
        consortium.succeed(export("after.zip"));
        consortium.succeed("verify --consortium @lab/consortium.json --pack @before.zip");
        consortium.succeed("verify --consortium @lab/consortium.json --pack @after.zip");
        consortium.succeed("verify --consortium @lab/consortium.json --ledger " + infrastructure.ledger());
    }

    private String consortiumStatus() {
        return consortium.succeed("consortium status --dir @ward").text();
    }

    private String export(String pack) {
        return "export --dir @lab --out @%s --card %s --ledger %s"
                .formatted(pack, shared.id(), infrastructure.ledger());
    }
}
