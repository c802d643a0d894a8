package health.countersign.lab.years;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.app.proof.IndependentVerifier.VerifierOutput;
import health.countersign.domain.Base64Url;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.Event;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewResponse;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.leak.CanaryScanner;
import health.countersign.lab.leak.LiveFiles;
import health.countersign.lab.leak.OrganizationKeys;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.lab.years.MemberApiDriver.ServiceResponse;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.log.LogContents;
import health.countersign.platform.log.Topic;
import health.countersign.platform.settings.Settings;
import health.countersign.processes.CommandRunner;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/operations/guide.md with real Vault servers. The ward founds with its key service, and the hospice
 * joins with it. The clinic moves into a second one, which is later suspended and then lost.
 */
@LongRunning
class KeyServiceIT {
    private static final String CLINIC = "clinic";
    private static final OrganizationId CLINIC_ID = new OrganizationId(CLINIC);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    @AutoClose
    private final ScenarioInfrastructure infrastructure = new EmbeddedScenarioInfrastructure();

    @AutoClose
    private MultiHostConsortium consortium;

    @AutoClose
    private VaultServer vault;

    @AutoClose
    private VaultServer wardVault;

    private MemberApiDriver clinic;
    private MemberApiDriver lab;
    private Card shared;

    /** A card on which only the clinic can approve the lab's changes. */
    private Card pair;

    @Test
    void keysMoveIntoVaultAndTheMemberSurvivesItsOutageAndLoss() throws Exception {
        found();
        rotateDuringWrites();
        opensslAcceptsAnApproval();
        protectLeavesNoKnownKey();
        suspendForAMinute();
        replaceRevokedToken();
        destroyReplacedKeys();
        recoverFromLoss();
        consortium.join("hospice", "lab");
        consortium.driver("hospice").open();
        assertThat(keysCheck("hospice")).contains("A key service holds");

        assertThat(answers()).noneMatch(Event.ApprovalRefused.class::isInstance);
        assertThat(LogContents.records(kafka(), Topic.DEAD_LETTERS.wire()::equals))
                .isEmpty();
        consortium.succeed("export --dir @lab --out @pack.zip --card %s --card %s --ledger %s"
                .formatted(shared.id(), pair.id(), infrastructure.ledger()));
        VerifierOutput verdict =
                IndependentVerifier.check(root.resolve("pack.zip"), root.resolve("lab/consortium.json"));
        assertThat(verdict.exit()).as("%s", verdict.lines()).isZero();
        exportableKeyIsReportedWithoutARestart();
        rotationNeedsTheServicesSettings();
    }

    private void found() throws IOException {
        LogConfigurator.quiet(false);
        vault = new VaultServer(root.resolve("vault"));
        wardVault = new VaultServer(root.resolve("ward-vault"));
        consortium = new MultiHostConsortium(root, infrastructure);
        consortium.filterCommands(this::withKeyService);
        consortium.found();
        consortium.amend("ward", "--withheld-entries hide", CLINIC, "lab");
        clinic = consortium.driver(CLINIC);
        lab = consortium.driver("lab");
        shared = clinic.open();
        pair = lab.open("lab", CLINIC);
        assertThat(keysCheck("ward")).contains("A key service holds");
    }

    private String withKeyService(String command) {
        Matcher step = Pattern.compile("consortium (prepare|sign|finish|join|amend --dir) @(ward|hospice) ")
                .matcher(command);
        if (!step.lookingAt()) {
            return command;
        }
        if (step.group(1).matches("finish|join")) {
            wardVault.writeServiceToken(consortium.settings(step.group(2), LabProgramKind.MEDICAL));
        }
        return command + wardVault.option();
    }

    private void exportableKeyIsReportedWithoutARestart() throws IOException {
        Path seal = consortium.settings("ward", LabProgramKind.MEDICAL).resolveSibling("keys/seal.key");
        wardVault.administer("POST", VaultServer.keyPath(seal, "seal") + "/config", JsonObject.of("exportable", true));
        assertThat(keysCheck("ward")).contains("missing or can be copied");
    }

    private void rotationNeedsTheServicesSettings() {
        consortium.awaitVersion("lab");
        String draft = consortium
                .succeed("consortium amend --dir @lab --new-keys" + wardVault.option())
                .fingerprint();
        consortium
                .run("consortium agree @lab/amendment.json --dir @lab --fingerprint " + draft)
                .is(1, "no section 'vault'");
    }

    private void rotateDuringWrites() throws Exception {
        consortium.service(CLINIC).process().terminate(MultiHostConsortium.TIMEOUT);
        vault.connect(settings());
        startClinic();
        assertThat(keysCheck(CLINIC)).contains("private keys are files");
        try (BackgroundSubmitter own = new BackgroundSubmitter(clinic, shared);
                BackgroundSubmitter other = new BackgroundSubmitter(lab, pair)) {
            until(() -> own.accepted().size() > 2);
            consortium.amend(CLINIC, "--new-keys" + vault.option(), "lab");
            int before = Math.max(own.accepted().size(), other.accepted().size());
            until(() -> Math.min(own.accepted().size(), other.accepted().size()) > before + 6);
            own.requireNothingLost(lab);
            other.requireNothingLost(clinic);
        }
        assertThat(keyFile("later.key")).content().doesNotContain("private");
        assertThat(management("/metrics"))
                .containsPattern("countersign_signing_seconds_count [1-9]")
                .containsPattern("countersign_vault_token_remaining_seconds [1-9]")
                .containsPattern("countersign_vault_token_lifetime_seconds [1-9]");
        assertThat(keysCheck(CLINIC)).contains("keys protect");
    }

    private void opensslAcceptsAnApproval() throws IOException {
        String change = submit(lab, pair).json().getString("change");
        lab.awaitCommitted(change);
        ReviewResponse approval = answers().stream()
                .flatMap(event ->
                        event instanceof Event.ApprovalGiven given ? Stream.of(given.approval()) : Stream.empty())
                .filter(given -> given.change().hex().equals(change))
                .findFirst()
                .orElseThrow();
        String reported = vault.administer(
                        "GET", VaultServer.keyPath(keyFile("later.key"), "approval"), new JsonObject())
                .getJsonObject("data")
                .getJsonObject("keys")
                .getJsonObject("1")
                .getString("public_key");
        consortium.write(
                "key.pem", "-----BEGIN PUBLIC KEY-----\nMCowBQYDK2VwAyEA" + reported + "\n-----END PUBLIC KEY-----\n");
        Files.write(root.resolve("statement"), approval.signedBytes(new ConsortiumVersion("valley", 3)));
        Files.write(root.resolve("signature"), approval.signature().bytes());

        String verify = "openssl pkeyutl -verify -rawin -pubin -inkey key.pem -in statement -sigfile signature";
        assertThat(CommandRunner.run(root, verify.split(" ", -1))).contains("Verified Successfully");
    }

    private void protectLeavesNoKnownKey() throws IOException {
        String protect = "keys protect --settings " + settings() + vault.option();
        consortium.run(protect).is(1, "stop all its replicas");
        consortium.service(CLINIC).process().kill();
        String wrapping = new JsonObject(Files.readString(keyFile("wrapping.key"))).getString("private");
        List<byte[]> known = new ArrayList<>(List.of(Base64Url.decode(wrapping), wrapping.getBytes(UTF_8)));
        new OrganizationKeys(
                        new ConsortiumDirectoryLayout(clinic.directory()), CLINIC_ID, OrganizationKeys.events(kafka()))
                .all()
                .forEach(key -> known.add(key.array()));
        CanaryScanner scanner = CanaryScanner.ofBytes(known);
        assertThat(scanner.findInFiles(clinic.directory()).toString()).contains("wrapping.key", "view.db");

        consortium.succeed(protect);
        assertThat(scanner.findInFiles(clinic.directory())).isEmpty();
        consortium.succeed(protect);

        vault.process().pause();
        consortium.service(CLINIC).restart();
        until(() -> consortium.service(CLINIC).process().logTail(5).contains("waiting for the key service"));
        vault.process().resume();
        consortium.service(CLINIC).awaitReady();
        assertWritesAndApproves();
        assertThat(scanner.findInFiles(clinic.directory())).isEmpty();
        assertThat(keysCheck(CLINIC)).contains("A key service holds");
    }

    private void suspendForAMinute() throws Exception {
        vault.process().pause();
        List<ServiceResponse> pending = new ArrayList<>(List.of(submit(lab, pair), submit(lab, pair)));
        // The other members commit this change without the clinic, which must still show it.
        String entry = lab.addObservation(shared);
        clinic.awaitEntries(shared, entry);
        await().during(Duration.ofMinutes(1))
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> {
                    assertThat(clinic.get(shared.path()).body()).contains(entry);
                    ServiceResponse write = submit(clinic, shared);
                    assertThat(write.status()).isEqualTo(503);
                    assertThat(write.body()).contains("signer-unavailable");
                });
        assertThat(management("/readyz")).contains("\"status\":\"up\"", "\"keys\":\"down\"");
        assertThat(lab.get("/v1/proposals/" + pending.get(0).json().getString("change"))
                        .json()
                        .getString("state"))
                .isEqualTo("pending");

        // Without the ward, the batches need the clinic's seal too.
        wardVault.process().pause();
        pending.add(submit(lab, shared));
        vault.process().resume();
        pending.forEach(accepted -> lab.awaitCommitted(accepted.json().getString("change")));
        wardVault.process().resume();
    }

    private void replaceRevokedToken() throws IOException {
        String token = Files.readString(settings().resolveSibling("vault.token"));
        vault.administer("POST", "auth/token/revoke", JsonObject.of("token", token));
        assertThat(submit(clinic, shared).body()).contains("signer-unavailable");
        vault.writeServiceToken(settings());
        eventually(() -> assertThat(management("/readyz")).contains("\"keys\":\"up\""));
    }

    private void destroyReplacedKeys() throws IOException {
        String transitKey = VaultServer.keyPath(keyFile("wrapping.key"), "wrapping");
        eventually(() ->
                consortium.run("keys destroy-replaced --dir @clinic --yes").is(2, "--vault"));
        consortium.succeed("keys destroy-replaced --dir @clinic --yes" + vault.option());
        assertThat(vault.send(vault.token("service"), "GET", transitKey, new JsonObject())
                        .statusCode())
                .isEqualTo(404);
    }

    private void recoverFromLoss() throws IOException {
        Path folder = settings().getParent();
        consortium.succeed("keys generate-backup --out @recipient --offline @identity");
        consortium.succeed("backup %s --recipient @recipient --out @backups".formatted(folder));
        Card later = lab.open();
        consortium.service(CLINIC).process().kill();
        vault.close();
        PathUtils.deleteDirectory(folder);

        Path backup = LiveFiles.list(root.resolve("backups"), Long.MAX_VALUE).get(0);
        consortium.succeed("restore %s --identity @identity --into %s".formatted(backup, folder));
        assertThat(folder.resolve("vault.token")).doesNotExist();
        Files.move(folder.resolve("keys"), root.resolve("lost-keys"));
        wardVault.connect(settings());
        String fingerprint = consortium
                .succeed("consortium amend --dir @clinic --new-keys --from " + lab.address() + wardVault.option())
                .fingerprint();
        consortium.succeed("keys protect --settings " + settings() + wardVault.option());
        startClinic();
        consortium.succeed("consortium agree @clinic/amendment.json --dir @clinic --fingerprint " + fingerprint);
        consortium.agree(fingerprint, "lab");
        consortium.awaitNextVersion();
        assertWritesAndApproves();
        clinic.awaitEntries(later, later.patient());
    }

    private void assertWritesAndApproves() {
        lab.awaitEntries(pair, clinic.addObservation(pair));
        clinic.awaitEntries(pair, lab.addObservation(pair));
    }

    private static ServiceResponse submit(MemberApiDriver author, Card card) {
        return author.submit(
                card.path() + "/changes",
                FhirSamples.observation(UUID.randomUUID().toString(), card.patient(), 70));
    }

    private void startClinic() {
        consortium.service(CLINIC).restart();
        consortium.service(CLINIC).awaitReady();
    }

    private String keysCheck(String id) {
        return consortium.run("status --security --json --dir @" + id).text();
    }

    private String management(String path) throws Exception {
        return ConsortiumFixtures.send(HttpRequest.newBuilder(
                        consortium.service(CLINIC).management().resolve(path)))
                .body();
    }

    private List<Event> answers() {
        return LogContents.records(kafka(), Topic.ANSWERS.wire()::equals).stream()
                .flatMap(record -> EventCodec.decode(record.value()).stream())
                .toList();
    }

    private Map<String, Object> kafka() {
        return Map.of(
                "bootstrap.servers",
                Settings.parseFile(settings()).at("/kafka/bootstrap-servers/0").asText());
    }

    private Path settings() {
        return consortium.settings(CLINIC, LabProgramKind.MEDICAL);
    }

    private Path keyFile(String name) {
        return settings().resolveSibling("keys").resolve(name);
    }
}
