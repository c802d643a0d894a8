package health.countersign.lab;

import static health.countersign.platform.http.JsonTemplates.arrayAt;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objectAt;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.platform.http.JsonTemplates.texts;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.local.LocalGatewayRunner;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Asserts that all data written by release 0.4.0 (commit 41ea2709) is still intact. The assertions use only the public
 * interfaces of a running consortium.
 */
record Release41ea2709Assertions(ConsortiumDirectoryLayout files, ConsortiumClients clients) {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId OTHER_HOSPITAL = new OrganizationId("hospital-b");
    private static final OrganizationId CLINIC = new OrganizationId("clinic");
    private static final OrganizationId BILLING_OFFICE = new OrganizationId("billing-office");
    private static final OrganizationId INSURER = new OrganizationId("insurer");

    private static final String BILLED_CARD = "5f34b83a-512c-406b-8a86-40dd2b95049b";
    private static final String CLAIM = "db2ec006-ca61-302e-85fb-f45837f5205c";
    private static final String RESTRICTED_CARD = "e95e09b1-2d3d-4873-82d9-96005d532827";
    private static final String RESTRICTED_PATIENT = "a6745ae5-c4a7-4697-b23c-fcde3d79ea23";
    private static final String RESTRICTED_WEIGHT = "/fhir/Observation/30874546-a95e-4a9f-a000-44ebe423e02d";
    private static final String RESTRICTED_CHANGE = "ba485414603049c459c0b4a43084a17fe9d691ca1552ccebd36e22ce5508781b";
    private static final String LARGE_CARD = "dd5cad8f-96d4-4992-ada0-0c144c1ee456";
    private static final String LARGE_PATIENT = "227abce7-1441-4b5a-986a-48395ecfbcf0";
    private static final String DIRECTORY_CARD = "00000000-b603-876e-8b78-63d535ed2faa";
    private static final String DOCUMENT_CARD = "aaba6a90-615e-40a5-9cce-80525726055b";
    private static final String DOCUMENT = "DocumentReference/1afbacb4-be52-3086-bb5b-36309f0b1fee";
    private static final String DOCUMENT_SHA256 = "550a3fb8ee7bab90bb6ff0e12cd6539734bf76f02beaa9143bfa3c6fd830d953";

    /** Asserts everything that the members' services store. */
    void servicesServeAllRecords() {
        claimKeepsItsPayment();
        claimHasAnAccount();
        restrictedWeightIsServedOnlyByItsAuthor();
        clinicStaysExcluded();
        compressedTransactionHasAllWeights();
        everyMemberReadsTheDirectory();
        documentKeepsItsEntriesAndOriginal();
        auditLogListsTheRestrictedWrite();
    }

    private void claimKeepsItsPayment() {
        for (OrganizationId reader : List.of(HOSPITAL, BILLING_OFFICE, INSURER)) {
            JsonObject claim = objectAt(card(reader, BILLED_CARD), "/sections/billing/entries/0");

            assertThat(textAt(claim, "/resource/identifier/0/value")).isEqualTo("CRELDD");
            assertThat(objectAt(claim, "/resource/total").getDouble("value")).isEqualTo(290);
            assertThat(claim.getString("claimState")).isEqualTo("paid-in-part");
            assertThat(objectAt(claim, "/claimPaid").getDouble("value")).isEqualTo(75);
        }
        // The balance is the charge of 290, less the payment of 75 and a write-off of 60.
        assertThat(objects(get(BILLING_OFFICE, "/v1/receivables?list=all").json(), "/receivables"))
                .map(row -> row.getDouble("balance"))
                .containsExactly(155.0);
    }

    /** The patient owes a copayment of 25 and a deductible of 40. The payer has denied a line of 90. */
    private void claimHasAnAccount() {
        for (OrganizationId reader : List.of(HOSPITAL, BILLING_OFFICE, INSURER)) {
            JsonObject accounts =
                    get(reader, "/v1/cards/" + BILLED_CARD + "/accounts").json();
            assertThat(AccountText.of(accounts)).containsExactly("CRELDD: patient 65, payer 90");
            assertThat(objects(accounts, "/accounts/0/postings"))
                    .map(posting -> posting.getString("kind") + " " + posting.getDouble("amount"))
                    .containsExactlyInAnyOrder(
                            "charge 290.0", "payment -75.0", "adjustment -60.0", "transfer 25.0", "transfer 40.0");
        }
    }

    private void restrictedWeightIsServedOnlyByItsAuthor() {
        assertThat(weights(HOSPITAL, RESTRICTED_PATIENT)).containsExactly(61.25, 62.75, 63.5);
        assertThat(textAt(get(HOSPITAL, RESTRICTED_WEIGHT).json(), "/meta/security/0/code"))
                .isEqualTo("R");

        assertThat(weights(OTHER_HOSPITAL, RESTRICTED_PATIENT)).containsExactly(61.25, 63.5);
        assertThat(flags(OTHER_HOSPITAL, RESTRICTED_CARD)).contains("entries-withheld");
        for (OrganizationId other : List.of(OTHER_HOSPITAL, CLINIC, BILLING_OFFICE, INSURER)) {
            assertThat(send(other, RESTRICTED_WEIGHT).status()).as("%s", other).isIn(403, 404);
        }
    }

    private void clinicStaysExcluded() {
        JsonObject card = card(HOSPITAL, RESTRICTED_CARD);

        assertThat(card.getJsonArray("parties"))
                .containsExactly("billing-office", "hospital-a", "hospital-b", "insurer");
        assertThat(textAt(card, "/sections/consent/entries/0/effect")).isEqualTo("enforced");
        assertThat(flags(CLINIC, RESTRICTED_CARD)).contains("excluded");
        assertThat(card(CLINIC, RESTRICTED_CARD).encode()).doesNotContain("Observation");
    }

    private void compressedTransactionHasAllWeights() {
        List<Double> expected =
                IntStream.range(0, 120).mapToObj(day -> 50 + day * 0.25).toList();

        for (OrganizationId reader : List.of(HOSPITAL, OTHER_HOSPITAL, CLINIC)) {
            assertThat(weights(reader, LARGE_PATIENT)).as("%s", reader).isEqualTo(expected);
        }
    }

    private void everyMemberReadsTheDirectory() {
        String weight = "/fhir/Observation?_count=1&patient=" + LARGE_PATIENT;
        String performer = textAt(matches(HOSPITAL, weight).get(0), "/performer/0/reference");

        for (OrganizationId reader : clients.addresses().services().keySet()) {
            assertThat(matches(reader, "/fhir/Practitioner?identifier=1457390016"))
                    .map(doctor -> textAt(doctor, "/name/0/family"))
                    .containsExactly("Arztin");
            assertThat(get(reader, "/fhir/" + performer).body().toString()).contains("Arztin");
        }
        assertThat(arrayAt(card(HOSPITAL, LARGE_CARD), "/directory").encode()).contains("Arztin");
    }

    private void documentKeepsItsEntriesAndOriginal() {
        for (OrganizationId reader : List.of(HOSPITAL, CLINIC)) {
            String original = textAt(get(reader, "/fhir/" + DOCUMENT).json(), "/content/0/attachment/data");
            assertThat(Digest.of(Base64.getDecoder().decode(original)).hex()).isEqualTo(DOCUMENT_SHA256);

            List<JsonObject> entries = objects(card(reader, DOCUMENT_CARD), "/sections/medical/entries");
            assertThat(entries).hasSize(16);
            assertThat(entries)
                    .filteredOn(entry -> entry.getString("type").equals("AllergyIntolerance"))
                    .singleElement()
                    .satisfies(allergy -> assertThat(allergy.encode()).contains("No known allergy", DOCUMENT));
        }
    }

    /** Unlike the shared entries, the audit log cannot be rebuilt from Kafka and the ledger. */
    private void auditLogListsTheRestrictedWrite() {
        assertThat(get(HOSPITAL, "/v1/cards/" + RESTRICTED_CARD + "/reads?writes=true")
                        .body()
                        .toString())
                .contains(RESTRICTED_CHANGE);
    }

    void gatewaysContinueWithTheirJournals() {
        try (LocalGatewayRunner gateways = new LocalGatewayRunner(files, false, Optional.empty())) {
            gateways.start(List.of(HOSPITAL.value(), BILLING_OFFICE.value()));

            assertThat(getFromGateway(gateways, HOSPITAL, "/v1/messages?state=delivered"))
                    .contains("0ab822cbcbdf5682377343f352a0b428");
            eventually(() -> assertThat(getFromGateway(gateways, BILLING_OFFICE, "/v1/remittances?number=CRELDD"))
                    .contains("CLP*CRELDD*1*290*75*65*ZZ*" + CLAIM)
                    .contains("CAS*PR*3*25", "CAS*PR*1*40", "CAS*CO*45*60", "CAS*CO*97*90"));
        }
    }

    void storedPackIsValid() throws Exception {
        Path pack = files.directory().resolve("pack.zip");
        String consortium = files.consortium().toString();

        List<String> verdict = CommandResult.runIn(
                        files, "verify", "--pack", pack.toString(), "--consortium", consortium)
                .ok()
                .lines();

        assertThat(verdict)
                .anyMatch(line -> line.startsWith("card " + LARGE_CARD + ": valid"))
                .anyMatch(line -> line.startsWith("card " + DIRECTORY_CARD + ": valid"))
                .endsWith("verified")
                .isEqualTo(IndependentVerifier.check(pack, files.consortium()).lines());
    }

    /** Adds entries to the stored cards, so call this method last. */
    void newChangesCommitUnderTheStoredRestrictions() {
        add(HOSPITAL, RESTRICTED_CARD, weight("after-upgrade", 64.25));
        add(OTHER_HOSPITAL, RESTRICTED_CARD, weight("from-other-hospital", 65));
        add(CLINIC, LARGE_CARD, FhirSamples.note("from-clinic", LARGE_PATIENT, "seen after the upgrade"));

        eventually(() -> {
            assertThat(weights(HOSPITAL, RESTRICTED_PATIENT)).containsExactly(61.25, 62.75, 63.5, 64.25, 65.0);
            assertThat(weights(OTHER_HOSPITAL, RESTRICTED_PATIENT)).containsExactly(61.25, 63.5, 64.25, 65.0);
            assertThat(card(HOSPITAL, LARGE_CARD).encode()).contains("seen after the upgrade");
        });
        clinicStaysExcluded();
    }

    void checkIsRefusedWithoutTheAmendment() throws IOException, InterruptedException {
        HttpResponse<String> response = sendCheck();

        assertThat(response.statusCode()).as(response.body()).isEqualTo(503);
        assertThat(response.body()).contains("amendment-missing", "countersign consortium amend");
    }

    void checkIsStoredAfterTheAmendment() {
        eventually(() -> {
            HttpResponse<String> response = sendCheck();
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        });
        for (OrganizationId reader : List.of(HOSPITAL, BILLING_OFFICE)) {
            eventually(() -> assertThat(get(reader, SampleCheck.PATH).json().getDouble("total"))
                    .isEqualTo(SampleCheck.TOTAL));
        }
        claimHasAnAccount();
    }

    private HttpResponse<String> sendCheck() throws IOException, InterruptedException {
        String token = LocalKeyTokenIssuer.of(files).token(INSURER, "test", LocalTokenScopes.ALL);
        URI address = clients.addresses().services().get(INSURER).resolve(SampleCheck.PATH);
        return ConsortiumFixtures.send(ConsortiumFixtures.request(address, token)
                .header("content-type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(SampleCheck.body(HOSPITAL.value(), BILLING_OFFICE.value()))));
    }

    private void add(OrganizationId author, String card, byte[] resource) {
        ConsortiumFixtures.add(clients, author, card, resource).await();
    }

    private static byte[] weight(String id, double kilograms) {
        String template = """
                {resourceType: 'Observation', id: ?, status: 'final', code: {text: 'weight'},
                 subject: {reference: ?}, valueQuantity: {value: ?, unit: 'kg'}}""";
        return json(template, id, "Patient/" + RESTRICTED_PATIENT, kilograms)
                .toBuffer()
                .getBytes();
    }

    /** Returns the patient's weights that the organization serves, in ascending order. */
    private List<Double> weights(OrganizationId reader, String patient) {
        return matches(reader, "/fhir/Observation?_count=200&patient=" + patient).stream()
                .map(weight -> objectAt(weight, "/valueQuantity").getDouble("value"))
                .sorted()
                .toList();
    }

    private List<JsonObject> matches(OrganizationId reader, String search) {
        return objects(get(reader, search).json(), "/entry").stream()
                .filter(entry -> textAt(entry, "/search/mode").equals("match"))
                .map(entry -> entry.getJsonObject("resource"))
                .toList();
    }

    private List<String> flags(OrganizationId reader, String card) {
        return texts(arrayAt(card(reader, card), "/flags"), "code");
    }

    private JsonObject card(OrganizationId reader, String card) {
        return get(reader, "/v1/cards/" + card).json();
    }

    private Response get(OrganizationId reader, String path) {
        return ConsortiumFixtures.succeeded(send(reader, path));
    }

    private Response send(OrganizationId reader, String path) {
        return clients.retrying()
                .send(() -> clients.members().of(reader).get(path))
                .await();
    }

    private String getFromGateway(LocalGatewayRunner gateways, OrganizationId owner, String path) {
        String token = LocalKeyTokenIssuer.of(files).tokenAt(owner, owner, "test", LocalTokenScopes.ALL);
        try (RestClient gateway = CallerOptions.client(clients.vertx(), gateways.api(owner), () -> token)) {
            return ConsortiumFixtures.succeeded(gateway.get(path).await())
                    .body()
                    .toString();
        }
    }
}
