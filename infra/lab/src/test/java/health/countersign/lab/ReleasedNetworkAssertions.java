package health.countersign.lab;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.client.Response;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Continues the claims that release 0.5.0 stored for a consortium with two competing plans and two offices. */
record ReleasedNetworkAssertions(ConsortiumDirectoryLayout files, ConsortiumClients clients) {
    private static final String HOSPITAL = "hospital";
    private static final String PRACTICE = "north";
    private static final String OFFICE = "bill-north";
    private static final String RIVAL_OFFICE = "bill-south";
    private static final String PLAN = "plan-a";
    private static final String RIVAL_PLAN = "plan-b";

    /** Follows docs/upgrade.md. Only the hospital has several offices among its partners, so only it lists one. */
    void writeProfiles() {
        writeProfile(PLAN, "payerId", "70001");
        writeProfile(RIVAL_PLAN, "payerId", "70002");
        writeProfile(HOSPITAL, "office", OFFICE);
        for (String provider : List.of(HOSPITAL, PRACTICE)) {
            for (String plan : List.of(PLAN, RIVAL_PLAN)) {
                eventually(() -> CommandResult.runIn(files, "profile", "accept", plan, "--as", provider)
                        .ok());
            }
        }
    }

    private void writeProfile(String member, String part, String value) {
        JsonObject profile = json("""
                {resourceType: 'Organization', id: ?, name: ?,
                 extension: [{url: 'https://countersign.health/profile', extension: [{url: ?, valueString: ?}]}]}
                """, "profile-" + member, "Profile of " + member, part, value);
        ConsortiumFixtures.succeeded(FhirTransactions.write(clients, member, profile));
    }

    /** Changes balances, so call this method after the reads. */
    void openClaimsArePaidAndCorrectedOnlyInTheirRelationships() {
        openClaimIsPaidAndReplaced();
        claimThatTheRivalVoidedIsBilledAgain();
        secondaryClaimIsReversedAndVoided();
        coverageThatTheRivalCanceledIsRestored();
    }

    /** The plan has paid 115 of 200, and the patient owes 25. All providers and offices have read this claim. */
    private void openClaimIsPaidAndReplaced() {
        ReleasedClaim claim =
                claimOfHospital("147804ae-1d9a-4921-bd4c-7342409df4a2", "4e8cda33-6e4f-3e4e-aa14-67316a4c6f4c");
        claim.assertForbidden(RIVAL_OFFICE, claim.voided());
        claim.assertForbidden(RIVAL_OFFICE, claim.replacement("RIVAL", "1"));
        claim.assertForbidden("south", claim.patientPayment("25"));
        assertRefused(RIVAL_PLAN, claim.response("0", "CO 197 200"), "provider-unknown");

        claim.commit(OFFICE, claim.patientPayment("10.25"));
        claim.commit(HOSPITAL, claim.patientPayment("4.50"));
        claim.assertAccount("CUIVDZFHL: patient 10.25");
        claim.assertOthersLearnNothing();

        claim.commit(PLAN, claim.response("-115", "CO 45 -60", "PR 3 -25"));
        claim.commit(OFFICE, claim.replacement("REPLACEMENT", "220.50"));
        claim.assertAccount("CUIVDZFHL REPLACEMENT: patient -14.75, payer 220.5");
        claim.commit(PLAN, claim.response("130.35", "CO 45 60.14", "PR 3 30.01"));
        claim.assertAccount("CUIVDZFHL REPLACEMENT: patient 15.26");
        claim.assertOthersLearnNothing();
    }

    /** The new claim reaches the plan through the payer id that the hospital has accepted. */
    private void claimThatTheRivalVoidedIsBilledAgain() {
        ReleasedClaim claim =
                claimOfHospital("f547dcd6-4b3a-45b8-b0a9-9b84b57a0bd8", "8ee11b69-0211-3cf2-911c-999e6c424782");
        claim.assertForbidden(RIVAL_OFFICE, claim.corrected("1"));

        claim.commit(OFFICE, claim.copy("NEW", "200"));
        claim.commit(PLAN, claim.response("115.05", "CO 45 60", "PR 3 24.95"));
        claim.assertAccount("CQLPYPQBW NEW: patient 24.95");
        claim.assertOthersLearnNothing();
    }

    /** The second plan has paid the 25 that the first assigned to the patient. Each plan reads only its own claim. */
    private void secondaryClaimIsReversedAndVoided() {
        ReleasedClaim claim = new ReleasedClaim(
                clients,
                "629e453c-7bb9-4583-8c3e-0aa221809c5d",
                "0acb41db-d3a0-33fc-b028-fd088aa26a70",
                List.of(PRACTICE, OFFICE));
        claim.commit(RIVAL_PLAN, claim.response("-25", "OA 23 -175"));
        claim.assertAccount("COWSEMWKJ COWSEMWKJ: payer 25");
        claim.commit(OFFICE, claim.voided());
        claim.assertAccount("COWSEMWKJ COWSEMWKJ: patient 25");
    }

    private void coverageThatTheRivalCanceledIsRestored() {
        JsonObject coverage = ConsortiumFixtures.succeeded(clients.members()
                        .of(new OrganizationId(PLAN))
                        .get("/fhir/Coverage/b57064cc-d1fe-4b77-907d-f885f7e8aae7")
                        .await())
                .json()
                .put("status", "active");

        assertRefused(RIVAL_PLAN, coverage, "coverage-foreign");
        Response restored = FhirTransactions.write(clients, PLAN, coverage);
        assertThat(restored.status()).as(restored.body().toString()).isEqualTo(200);
    }

    private void assertRefused(String author, JsonObject resource, String code) {
        Response response = FhirTransactions.write(clients, author, resource);
        assertThat(response.body().toString()).contains(code);
        assertThat(response.isSuccess()).isFalse();
    }

    private ReleasedClaim claimOfHospital(String card, String id) {
        return new ReleasedClaim(clients, card, id, List.of(HOSPITAL, OFFICE, PLAN));
    }
}
