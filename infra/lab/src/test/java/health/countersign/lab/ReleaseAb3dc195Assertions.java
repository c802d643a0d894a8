package health.countersign.lab;

import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.FhirSamples;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Asserts that the sample patients that release 0.5.0 (commit ab3dc195) stored are still intact. */
final class ReleaseAb3dc195Assertions {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId CLINIC = new OrganizationId("clinic");
    private static final OrganizationId BILLING_OFFICE = new OrganizationId("billing-office");
    private static final OrganizationId INSURER = new OrganizationId("insurer");
    private static final String CARD = "7b5513aa-0e73-4b8f-a731-deb91cc06fe1";
    private static final String PATIENT = "45a2b6c3-8a70-3ad7-9660-acd05e6c7955";
    private static final String FIRST_AUDIT_HASH = "45342a34769a4be57d9ae736fead213a3becfd2be6b96e02b6bfee161396d9e4";

    /** The clinic read these during an emergency access, which ended a day after the snapshot was taken. */
    private static final List<String> EMERGENCY_RESOURCES = List.of(
            "Patient/31fbcd66-6197-4e34-b9c1-ab2f8f2d8ff4",
            "Condition/d89765a4-d2dd-4b55-a937-f49ace8f1f7b",
            "Consent/8c6de80f-f911-4203-9557-e9bb16df231d");

    private final ConsortiumDirectoryLayout files;
    private final ConsortiumClients clients;
    private final ReleasedSnapshot snapshot;

    ReleaseAb3dc195Assertions(ConsortiumDirectoryLayout files, ConsortiumClients clients) throws IOException {
        this.files = files;
        this.clients = clients;
        this.snapshot = new ReleasedSnapshot(files, clients);
        snapshot.expectHidden(CLINIC, EMERGENCY_RESOURCES);
    }

    /** The expected amounts are those that release 0.5.0 reports for this data. */
    void servicesServeAllRecords() {
        eventually(snapshot::assertServedUnchanged);
        assertThat(snapshot.get(HOSPITAL, "/v1/cards/" + CARD + "/reads").toString())
                .as("the audit log, which cannot be rebuilt from Kafka and the ledger")
                .contains(FIRST_AUDIT_HASH);
        for (OrganizationId reader : List.of(HOSPITAL, BILLING_OFFICE, INSURER)) {
            assertThat(snapshot.get(reader, "/v1/receivables?list=all").get("receivables"))
                    .map(row -> row.get("balance").asDouble())
                    .containsExactlyInAnyOrder(200.0, 25.0, 200.0, 0.0, 1400.0, 0.0, 0.0, 1250.0, 0.0, 0.0);
            eventually(() -> assertThat(snapshot.get(reader, "/v1/checks").get("checks"))
                    .map(check -> "%s in %d"
                            .formatted(
                                    check.get("total").asInt(),
                                    check.get("lines").size()))
                    .containsExactlyInAnyOrder("70 in 1", "190 in 2", "1500 in 1", "112 in 1", "190 in 3", "28 in 1"));
        }
    }

    void storedPackIsValid() throws Exception {
        Path pack = files.directory().resolve("pack.zip");
        String consortium = files.consortium().toString();

        assertThat(CommandResult.runIn(files, "verify", "--pack", pack.toString(), "--consortium", consortium)
                        .ok()
                        .lines())
                .contains("card %s: valid, 4 contents".formatted(CARD))
                .endsWith("verified")
                .isEqualTo(IndependentVerifier.check(pack, files.consortium()).lines());
    }

    /** No member has written a profile, as after {@code up}. Changes balances, so call this method after the reads. */
    void openClaimsArePaidAndCorrected() {
        confidentialClaimIsPaid();
        providersClaimIsCorrectedAndVoided();
        deniedClaimIsReplacedAndPaid();
        deniedClaimIsPaidAndVoided();
    }

    private void confidentialClaimIsPaid() {
        ReleasedClaim claim = claim("2aecc8f6-2a0b-4be5-b170-2cce614f49c7", "a3ff74f5-4514-32c1-ba6d-c21279dbc3cc");
        claim.commit(INSURER.value(), claim.response("115.25", "CO 45 60", "PR 3 24.75"));
        claim.commit(BILLING_OFFICE.value(), claim.patientPayment("20.50"));
        claim.assertAccount("CEPBEBSFL: patient 4.25");
        claim.assertOthersLearnNothing();
    }

    private void providersClaimIsCorrectedAndVoided() {
        ReleasedClaim claim = claim("80376d76-9f48-4105-a87e-604b68138389", "bfd9323f-7804-3262-970d-feff132eea23");
        claim.commit(BILLING_OFFICE.value(), claim.corrected("210.10"));
        claim.assertAccount("CTCWHYAAO: payer 210.1");
        claim.commit(HOSPITAL.value(), claim.voided());
        claim.assertAccount("CTCWHYAAO: settled");
        claim.assertOthersLearnNothing();
    }

    /** The office wrote this claim, so the provider can replace it but not update it. All members have read it. */
    private void deniedClaimIsReplacedAndPaid() {
        ReleasedClaim claim = claim("d4a181ad-a4b3-419b-a9fa-769696a2d408", "54c01844-bb95-3f03-9c68-dc7798ae4cd6");
        claim.assertForbidden(HOSPITAL.value(), claim.voided());
        claim.assertForbidden(CLINIC.value(), claim.patientPayment("1"));
        claim.commit(HOSPITAL.value(), claim.replacement("C-10517-R", "1100.40"));
        claim.assertAccount("C-10517 C-10517-R: payer 1100.4");
        claim.commit(INSURER.value(), claim.response("900.15", "CO 45 100", "PR 2 100.25"));
        claim.commit(HOSPITAL.value(), claim.patientPayment("50.10"));
        claim.assertAccount("C-10517 C-10517-R: patient 50.15");
        claim.assertOthersLearnNothing();
    }

    private void deniedClaimIsPaidAndVoided() {
        ReleasedClaim claim = claim("b96bdd2c-cced-48a4-b3fa-2c23330510f9", "0c08ed32-f516-337e-a253-1e616f424c99");
        claim.commit(INSURER.value(), claim.response("1000.01", "CO 45 300", "PR 2 99.99"));
        claim.assertAccount("C-10634: patient 99.99");
        claim.assertOthersLearnNothing();
        claim.commit(BILLING_OFFICE.value(), claim.voided());
        claim.assertAccount("C-10634: payer -1000.01");
        claim.assertOthersLearnNothing();
    }

    private ReleasedClaim claim(String card, String id) {
        return new ReleasedClaim(clients, card, id, List.of(HOSPITAL.value(), BILLING_OFFICE.value(), INSURER.value()));
    }

    /** Adds an entry to a stored card, so call this method last. */
    void newChangeCommits() {
        ConsortiumFixtures.add(clients, HOSPITAL, CARD, FhirSamples.note("later", PATIENT, "seen after the upgrade"))
                .await();

        eventually(() ->
                assertThat(snapshot.get(CLINIC, "/v1/cards/" + CARD).toString()).contains("seen after the upgrade"));
    }
}
