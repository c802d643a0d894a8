package health.countersign.lab.years;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.client.Change;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.processes.LongRunning;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates a consortium's first ten years with the commands of docs/consortium/guide.md and docs/erasure/guide.md.
 * Each program is a separate process, and two organizations submit changes throughout.
 */
@LongRunning
class TenYearsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private MultiHostConsortium consortium;
    private ScenarioInfrastructure infrastructure;
    private MemberApiDriver ward;

    /** A card shared by the founding organizations. The test never changes its parties. */
    private Card old;

    private Card withHistory;
    private Card withoutHistory;

    /**
     * An entry that a later party of its card must not be able to read. That party is added to the card without access
     * to the card's history.
     */
    private String hiddenEntry;

    private OutboxRecord stolen;
    private ConsentAndErasureScenario scenario;

    @Test
    void nothingIsLostAndAnAuditorVerifiesItAll() throws Exception {
        runScenario(new EmbeddedScenarioInfrastructure());
    }

    @Test
    void nothingIsLostOnThreeBrokersAndFourValidators() throws Exception {
        runScenario(new ClusterScenarioInfrastructure(root.resolve("cluster")));
    }

    private void runScenario(ScenarioInfrastructure chosen) throws Exception {
        LogConfigurator.quiet(false);
        try (chosen;
                MultiHostConsortium founded = new MultiHostConsortium(root, chosen)) {
            infrastructure = chosen;
            consortium = founded;
            consortium.found();
            ward = consortium.driver("ward");
            old = ward.open();
            consortium.driver("lab").awaitEntries(old, old.patient());
            try (BackgroundSubmitter atWard = new BackgroundSubmitter(ward, old);
                    BackgroundSubmitter atLab = new BackgroundSubmitter(consortium.driver("lab"), old)) {
                runEvents();
                atWard.requireNothingLost(consortium.driver("lab"));
                atLab.requireNothingLost(ward);
            }
            assertNoUnauthorizedData();
            scenario.assertNoResidue();
            anAuditorVerifies();
        }
    }

    private void runEvents() throws IOException, SQLException {
        withHistory = ward.open();
        withoutHistory = ward.open();
        String sharedEntry = ward.addObservation(withHistory);
        hiddenEntry = ward.addObservation(withoutHistory);
        Card directory = new Card(CardId.directoryOf(new OrganizationId("ward")).value(), "");
        ward.commit(
                directory,
                Change.of("")
                        .entry(JsonObject.of("resourceType", "Practitioner", "id", "early-doctor")
                                .toBuffer()));
        consortium.join("hospice", "lab");
        consortium.join("practice", "clinic", "hospice");
        consortium.driver("practice").awaitEntries(directory, "early-doctor");
        cardsAreHandedOver(sharedEntry);
        scenario = new ConsentAndErasureScenario(consortium);
        scenario.grantAndRevokeConsent();
        keysAreStolen();
        scenario.assertPracticeLostAccess();
        scenario.eraseMedicalSection();
        consortium.amend("hospice", "--new-keys", "ward", "lab");
        consortium.amend("practice", "--new-keys", "ward", "clinic");
        allKeysAreLost();
        scenario.destroyReplacedKeys();
        termsChange();
        requiredSealKeyIsLost();
        servicesAuthenticateWithNewKeys();
        oneLeavesAndOneIsExpelled();
    }

    private void cardsAreHandedOver(String sharedEntry) {
        MemberApiDriver hospice = consortium.driver("hospice");
        consortium.succeed("handover %s --dir @ward --add hospice --history --wait 180".formatted(withHistory.id()));
        consortium.succeed("handover %s --dir @ward --add practice --wait 180".formatted(withoutHistory.id()));
        hospice.awaitEntries(withHistory, withHistory.patient(), sharedEntry);
        consortium
                .driver("practice")
                .awaitEntries(withoutHistory, withoutHistory.patient(), ward.addObservation(withoutHistory));
        ward.awaitEntries(withHistory, hospice.addObservation(withHistory));
    }

    /**
     * Simulates a key theft and rotates the stolen keys. The attacker submits one card before the rotation and one
     * after. The first card is committed, which shows that the attack works. If the second card fails, the cause must
     * therefore be the rotation.
     */
    private void keysAreStolen() throws IOException, SQLException {
        StolenKeyAttacker attacker =
                new StolenKeyAttacker(consortium.settings("ward", LabProgramKind.MEDICAL), root.resolve("thief"));
        consortium.driver("lab").awaitCommitted(attacker.openCard().change().hex());
        consortium.amend("ward", "--new-keys", "lab", "clinic");
        stolen = attacker.openCard();
    }

    private void allKeysAreLost() throws IOException {
        consortium.service("lab").process().kill();
        lose("lab/organizations/lab/keys", "lab/offline/lab");
        CommandResult draft = consortium.propose("lab", "--lost-keys --from " + ward.address());
        consortium.service("lab").restart();
        consortium.succeed("consortium agree @lab/amendment.json --dir @ward --fingerprint " + draft.fingerprint());
        assertThat(consortium.succeed("consortium status --dir @ward").text())
                .contains(
                        "Signed by lab, ward",
                        "Signed without the old recovery key: lab",
                        "Missing: clinic, hospice, practice");
        consortium.agree(draft.fingerprint(), "clinic", "hospice", "practice");
        consortium.awaitNextVersion();
    }

    private void termsChange() {
        CommandResult draft = consortium.amend(
                "lab",
                "--policy medical=all(role:medical) --policy consent=2~of~(role:medical)"
                        + " --seal all(clinic,2~of~(hospice,lab,practice,ward))",
                "clinic",
                "ward");
        assertThat(draft.text()).contains("countersigned by all(role:medical)", "instead of 3 of (clinic, hospice,");
    }

    /**
     * Simulates the loss of the clinic's seal key, the key with which the clinic signs batches. Every batch requires
     * the clinic's signature, so nothing can be committed, not even the amendment that replaces the key. The members
     * recover by sealing that amendment with their offline recovery keys instead.
     */
    private void requiredSealKeyIsLost() throws IOException {
        consortium.awaitVersion("clinic");
        consortium.service("clinic").process().kill();
        lose("clinic/organizations/clinic/keys");
        String fingerprint = consortium
                .succeed("consortium amend --dir @clinic --new-keys --from " + ward.address()
                        + " --seal 3~of~(clinic,hospice,lab,practice,ward)")
                .fingerprint();
        consortium.service("clinic").restart();
        until(() -> consortium.driver("clinic").get("/v1/consortium/status").status() == 200);
        consortium.succeed("consortium agree @clinic/amendment.json --dir @clinic --fingerprint " + fingerprint);
        consortium.agree(fingerprint, "lab", "ward");
        ExecutorService operators = Executors.newCachedThreadPool();
        Stream.of("clinic", "lab", "ward")
                .map(id -> CompletableFuture.runAsync(() -> unlock(id, fingerprint), operators))
                .toList()
                .forEach(CompletableFuture::join);
        operators.shutdown();
        consortium.awaitNextVersion();
    }

    private void unlock(String id, String fingerprint) {
        until(() -> consortium.run("consortium unlock --dir @" + id).text().contains(fingerprint));
        consortium.succeed("consortium unlock --dir @%s --wait 180 --fingerprint %s".formatted(id, fingerprint));
    }

    private void servicesAuthenticateWithNewKeys() {
        eventually(() -> {
            assertThat(ward.readsAt("hospice", withHistory).body()).contains("\"organization\":\"hospice\"");
            assertThat(consortium.driver("hospice").readsAt("lab", withHistory).body())
                    .contains("\"organization\":\"lab\"");
        });
    }

    private void oneLeavesAndOneIsExpelled() {
        CommandResult leaving = consortium.amend("clinic", "--remove clinic", "lab", "ward");
        assertThat(leaving.text()).contains("would block changes to section consent", old.id());
        consortium.amend("ward", "--remove practice", "hospice", "lab");
        MemberApiDriver expelled = consortium.driver("practice");
        String later = ward.addObservation(withoutHistory);
        // The expelled organization "practice" must catch up before the test checks what it can see. This extra
        // amendment serves as a marker: once "practice" has applied it, "practice" has also applied all earlier
        // changes.
        consortium.amend("ward", "--policy medical=any(role:medical)", "hospice");
        consortium.awaitVersion("practice");
        assertThat(expelled.get(withoutHistory.path()).body())
                .contains(withoutHistory.patient())
                .doesNotContain(later, hiddenEntry);
        assertThat(expelled.submit("/v1/cards", FhirSamples.patient("late")).status())
                .isEqualTo(403);
        infrastructure.grantAcls(consortium);
        assertThat(consortium.succeed("consortium status --dir @hospice").text())
                .contains("All lanes are at version 12", "signed by 2 of (hospice, lab, ward)")
                .contains("No pending amendments");
        assertThat(consortium.run("status --dir @ward").text())
                .contains("hospice", "last seen")
                .doesNotContain("practice");
    }

    private void assertNoUnauthorizedData() {
        assertThat(consortium.driver("hospice").get(old.path()).status()).isEqualTo(404);
        assertThat(consortium.driver("hospice").get(withoutHistory.path()).status())
                .isEqualTo(404);
        assertThat(consortium.driver("practice").get(old.path()).status()).isEqualTo(404);
        MemberApiDriver lab = consortium.driver("lab");
        assertThat(lab.get("/v1/proposals/" + stolen.change().hex()).json().getString("state", "unknown"))
                .isIn("unknown", "rejected");
        assertThat(lab.get("/v1/cards?limit=999").body())
                .contains(old.id())
                .doesNotContain(stolen.card().value());
    }

    private void anAuditorVerifies() throws IOException, InterruptedException {
        Path document = Files.copy(consortium.path("clinic/consortium.json"), consortium.path("audited.json"));
        consortium.succeed("verify --consortium @audited.json --ledger " + infrastructure.ledger());
        consortium.succeed("export --dir @lab --out @pack.zip --card %s --card %s --card %s --card %s --ledger %s %s"
                .formatted(
                        old.id(),
                        withHistory.id(),
                        withoutHistory.id(),
                        scenario.card().id(),
                        infrastructure.ledger(),
                        infrastructure.proofOption()));
        IndependentVerifier.VerifierOutput independent =
                IndependentVerifier.launch(consortium.path("pack.zip"), document);
        assertThat(independent.lines()).endsWith("verified");
        scenario.assertErasureReported(independent.lines());
        assertThat(consortium
                        .succeed("verify --pack @pack.zip --consortium @audited.json")
                        .text()
                        .lines())
                .containsSubsequence(independent.lines());
    }

    private void lose(String... folders) throws IOException {
        for (String folder : folders) {
            PathUtils.cleanDirectory(consortium.path(folder));
        }
    }
}
