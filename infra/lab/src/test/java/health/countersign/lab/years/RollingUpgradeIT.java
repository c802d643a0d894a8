package health.countersign.lab.years;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.LogConfigurator;
import health.countersign.client.Change;
import health.countersign.lab.SampleCheck;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.lab.years.MemberApiDriver.ServiceResponse;
import health.countersign.processes.LongRunning;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests a consortium whose clinic upgrades last, and meanwhile works with members on the current release. */
@LongRunning
class RollingUpgradeIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private final ScenarioInfrastructure infrastructure = new EmbeddedScenarioInfrastructure();
    private final EarlierRelease release = new EarlierRelease(EarlierRelease.PREVIOUS);

    private MultiHostConsortium consortium;
    private UpgradeRollout rollout;
    private MemberApiDriver ward;
    private MemberApiDriver lab;
    private MemberApiDriver clinic;

    @BeforeEach
    void startPreviousRelease() throws IOException {
        LogConfigurator.quiet(false);
        consortium = new MultiHostConsortium(root, infrastructure);
        consortium.makeWardAnInsurer();
        rollout = new UpgradeRollout(consortium, release);
        rollout.found("billing", "insurance");
        rollout.startPrograms(infrastructure);
        ward = consortium.driver("ward");
        lab = consortium.driver("lab");
        clinic = consortium.driver("clinic");
    }

    @AfterEach
    void stopPrograms() {
        release.close();
        consortium.close();
        infrastructure.close();
    }

    @Test
    void bothReleasesWorkTogetherAndAServiceCanBeDowngraded() throws Exception {
        rollout.enableFeatures();
        Card denied = recordNestedDenial();
        rollout.upgrade("ward");
        rollout.upgrade("lab");

        assertClinicIsExcluded(denied);
        Card shared = countersignInBothDirections();
        openInEmergencies(shared);
        List<ClaimLifeCycleScenario> claims = billInBothDirections();
        List<AccountScenario> accounts = List.of(AccountScenario.run(clinic, ward), AccountScenario.run(ward, clinic));
        accounts.forEach(scenario -> scenario.assertAccounts(ward));
        assertCheckIsStored();

        rollout.upgrade("clinic");
        accounts.forEach(scenario -> scenario.assertAccounts(clinic));
        assertClinicWorks(shared, claims);

        rollout.downgradeService("clinic");
        assertClinicWorks(shared, claims);
    }

    @Test
    void upgradedMemberOnlyReadsAndCountersignsUntilTheFirstAmendment() {
        Card card = ward.open("clinic", "ward");
        rollout.upgrade("ward");

        ward.awaitEntries(card, clinic.addObservation(card));
        ServiceResponse refusal =
                ward.submit(card.path() + "/changes", FhirSamples.observation("early", card.patient(), 70));
        assertThat(refusal.body()).contains("amendment-missing", "countersign consortium amend");

        consortium.amend("ward", "", "lab", "clinic");
        clinic.awaitEntries(card, ward.addObservation(card));
        assertThat(clinic.get(card.path()).body()).doesNotContain("early");
    }

    /** Returns a card on which each change needs the approval of the other release. */
    private Card countersignInBothDirections() {
        Card card = ward.open("clinic", "ward");
        clinic.awaitEntries(card, ward.addObservation(card));
        ward.awaitEntries(card, clinic.addObservation(card));
        assertThat(clinic.readsAt("ward", card).json().getJsonArray("reads")).isNotEmpty();
        assertThat(ward.readsAt("clinic", card).json().getJsonArray("reads")).isNotEmpty();
        return card;
    }

    /** Has each release grant emergency access to the other, and approve a grant that the other wrote. */
    private void openInEmergencies(Card withClinic) {
        lab.requestEmergencyAccess(withClinic);
        lab.awaitEntries(withClinic, ward.addObservation(withClinic));

        Card withoutClinic = ward.open("lab", "ward");
        String entry = ward.addObservation(withoutClinic);
        clinic.requestEmergencyAccess(withoutClinic);
        clinic.awaitEntries(withoutClinic, entry);

        Card withoutWard = lab.open("clinic", "lab");
        entry = lab.addObservation(withoutWard);
        ward.requestEmergencyAccess(withoutWard);
        ward.awaitEntries(withoutWard, entry);
    }

    /** Has each release bill the other. */
    private List<ClaimLifeCycleScenario> billInBothDirections() {
        return List.of(ClaimLifeCycleScenario.run(clinic, ward, ward), ClaimLifeCycleScenario.run(ward, clinic, ward));
    }

    private void assertCheckIsStored() {
        ServiceResponse response = until(this::sendCheck, each -> each.status() != 202 && each.status() != 503);
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        eventually(() -> assertThat(clinic.get(SampleCheck.PATH).json().getDouble("total"))
                .isEqualTo(SampleCheck.TOTAL));
        assertThat(lab.get(SampleCheck.PATH).status()).isEqualTo(404);
    }

    private ServiceResponse sendCheck() {
        return ward.put(SampleCheck.PATH, SampleCheck.body("clinic", "clinic"));
    }

    private void assertClinicWorks(Card shared, List<ClaimLifeCycleScenario> claims) {
        claims.forEach(scenario -> List.of(clinic, ward).forEach(scenario::assertFinalStates));
        ward.awaitEntries(shared, clinic.addObservation(shared));
        consortium.succeed("verify --consortium @lab/consortium.json --ledger " + infrastructure.ledger());
    }

    /** Returns a card with a nested denial of the clinic, which the previous release does not enforce. */
    private Card recordNestedDenial() {
        Card card = ward.open("clinic", "lab", "ward");
        JsonObject denial =
                new JsonObject(Buffer.buffer(FhirSamples.consent("denial", card.patient(), "clinic", "active")));
        JsonObject nested = denial.getJsonObject("provision").put("type", "deny");
        denial.put("provision", JsonObject.of("provision", JsonArray.of(nested)));
        ward.commit(card, Change.of("denied").entry(denial.toBuffer().getBytes()));
        clinic.awaitEntries(card, ward.addObservation(card), "recorded-not-enforced");
        return card;
    }

    private void assertClinicIsExcluded(Card card) {
        eventually(() ->
                assertThat(ward.get(card.path()).json().getJsonArray("parties")).containsExactly("lab", "ward"));
        lab.awaitEntries(card, ward.addObservation(card));
        eventually(() ->
                assertThat(clinic.get(card.path()).body()).contains("excluded").doesNotContain("Observation"));
    }
}
