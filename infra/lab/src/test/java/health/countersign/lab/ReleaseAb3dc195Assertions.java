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

    /** Adds an entry to a stored card, so call this method last. */
    void newChangeCommits() {
        ConsortiumFixtures.add(clients, HOSPITAL, CARD, FhirSamples.note("later", PATIENT, "seen after the upgrade"))
                .await();

        eventually(() ->
                assertThat(snapshot.get(CLINIC, "/v1/cards/" + CARD).toString()).contains("seen after the upgrade"));
    }
}
