package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.rules.resource.SecurityLabels;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a billing office, which cannot read the medical section, bills confidential care. */
class ConfidentialClaimIT extends SharedConsortiumTestBase {
    private static final String HOSPITAL = "hospital-a";
    private static final String OFFICE = "billing-office";
    private static final String INSURER = "insurer";
    private static final String CLINIC = "clinic";
    private static final String SECRET = "F11.20";
    private static final String ORDINARY = "M54.5";

    private String card;

    @BeforeEach
    void openCard() {
        card = open(patient);
    }

    @Test
    void restrictedVisitIsFoundAndBilledAlthoughAnotherHospitalWroteLast() {
        record(restricted(encounter(patient)));
        committed(CLINIC, submit(CLINIC, changes(card), observation("o1", patient)));

        JsonObject found = read(OFFICE, "/v1/cards/%s/visits?from=2026-03-01&author=%s".formatted(card, HOSPITAL));
        String visit = found.getJsonArray("visits").getJsonObject(0).getString("reference");
        JsonObject claim = claim(visit, ORDINARY);
        bill(claim);

        assertThat(readers(claim)).containsExactly(HOSPITAL, OFFICE, INSURER);
        JsonObject meta = read(INSURER, path(claim)).getJsonObject("meta");
        assertThat(meta.getJsonArray("tag").getJsonObject(0).getString("code")).isEqualTo("confidential");
        assertThat(proposal(OFFICE, meta.getString("versionId"))
                        .getJsonObject("confidential")
                        .getString("level"))
                .isEqualTo("R");
        assertThat(proposal(CLINIC, meta.getString("versionId")).containsKey("confidential"))
                .isFalse();
    }

    @Test
    void transactionIsSplitByPayerAndTheSenderIsWarnedOfAnOutsideOne() {
        record(encounter(patient));
        record(encounter(patient).put("id", "e2"));
        JsonObject outside = claim("Encounter/e1", ORDINARY).put("insurer", json("{display: 'Prairie Medicaid'}"));
        JsonObject ordinary = claim("Encounter/e2", ORDINARY);

        JsonArray responses = expect(
                        200,
                        await(request(OFFICE, HttpMethod.POST, "/fhir")
                                .putHeader("prefer", "wait=20, handling=lenient")
                                .sendJsonObject(bundle("transaction", entry(outside), entry(ordinary)))))
                .bodyAsJsonObject()
                .getJsonArray("entry");
        awaitAll();

        assertThat(responses.getJsonObject(0).encode()).contains("payer-outside");
        assertThat(responses.getJsonObject(1).encode()).doesNotContain("payer-outside");
        assertThat(section(HOSPITAL, card, "billing").encode()).contains("Prairie Medicaid");
        assertThat(section(INSURER, card, "billing").encode())
                .contains("Example Health Plan")
                .doesNotContain("Prairie Medicaid");
    }

    @Test
    void transactionIsSplitByConfidentialityAndTheSenderIsTold() {
        record(encounter(patient));
        record(encounter(patient).put("id", "e2"));
        record(restricted(diagnosis()));
        JsonObject secret = claim("Encounter/e1", "F11.21");
        JsonObject ordinary = claim("Encounter/e2", ORDINARY);

        JsonArray responses = expect(
                        200,
                        await(request(OFFICE, HttpMethod.POST, "/fhir")
                                .putHeader("prefer", "wait=20, handling=lenient")
                                .sendJsonObject(bundle("transaction", entry(secret), entry(ordinary)))))
                .bodyAsJsonObject()
                .getJsonArray("entry");
        awaitAll();

        assertThat(responses.getJsonObject(0).encode()).contains("claim-confidential");
        assertThat(responses.getJsonObject(1).encode()).doesNotContain("claim-confidential");
        assertThat(section(CLINIC, card, "billing").encode()).doesNotContain(ORDINARY, "F11");
        assertThat(guardianView(HOSPITAL)).contains(ORDINARY, "claimState").doesNotContain("F11");
        assertThat(read(HOSPITAL, "/v1/unbilled-visits?patient=" + patient).getJsonArray("visits"))
                .isEmpty();
        assertThat(auditedReads(HOSPITAL, card)).contains("citation search codes");
    }

    @Test
    void restrictedPrescriptionIsBilledConfidentiallyWithoutAVisit() {
        record(restricted(json(
                "{resourceType: 'MedicationRequest', id: 'rx', status: 'active', subject: ?}",
                reference("Patient/" + patient))));
        JsonObject claim = claim("", ORDINARY)
                .put("item", JsonArray.of(json("{sequence: 1}")))
                .put("provider", json("{display: 'Hospital A'}"))
                .put("prescription", reference("MedicationRequest/rx"));

        bill(claim);

        assertThat(readers(claim)).containsExactly(HOSPITAL, OFFICE, INSURER);
        assertThat(isConfidential(claim)).isTrue();
    }

    @Test
    void missingDiagnosisDoesNotRefuseTheClaim() {
        record(encounter(patient));
        JsonObject claim = claim("Encounter/e1", ORDINARY)
                .put(
                        "diagnosis",
                        JsonArray.of(json("{sequence: 1, diagnosisReference: ?}", reference("Condition/none"))));
        bill(claim);

        assertThat(isConfidential(claim)).isFalse();
    }

    @Test
    void claimAndResponseBecomeConfidentialAfterALabelWithoutLookingNew() {
        record(encounter(patient));
        record(diagnosis());
        JsonObject claim = claim("Encounter/e1", SECRET);
        bill(claim);
        JsonObject response = json(
                "{resourceType: 'ClaimResponse', id: ?, status: 'active', outcome: 'complete', patient: ?, request: ?}",
                UUID.randomUUID().toString(),
                reference("Patient/" + patient),
                reference("Claim/" + claim.getString("id")));
        committed(CLINIC, submit(INSURER, changes(card), response));
        awaitAll();
        JsonObject before = read(INSURER, path(claim)).getJsonObject("meta");

        record(restricted(diagnosis()));
        until(() -> isConfidential(response), Boolean.TRUE::equals);
        awaitAll();

        JsonObject after = read(INSURER, path(claim)).getJsonObject("meta");
        assertThat(readers(claim)).containsExactly(HOSPITAL, OFFICE, INSURER);
        assertThat(after.getString("versionId")).isNotEqualTo(before.getString("versionId"));
        assertThat(after.getString("lastUpdated")).isEqualTo(before.getString("lastUpdated"));
        assertThat(List.of(guardianView(HOSPITAL), guardianView(CLINIC), guardianView(INSURER)))
                .noneMatch(view -> view.contains(SECRET) || view.contains(response.getString("id")));
    }

    private void record(JsonObject resource) {
        committed(OFFICE, submit(HOSPITAL, changes(card), resource));
    }

    private void bill(JsonObject claim) {
        committed(OFFICE, submit(OFFICE, changes(card), claim));
        awaitAll();
    }

    /** Waits until all organizations have the card's changes so far. */
    private void awaitAll() {
        JsonObject marker =
                submit(HOSPITAL, changes(card), observation(UUID.randomUUID().toString(), patient));
        for (String member : List.of(HOSPITAL, CLINIC, OFFICE, INSURER)) {
            until(() -> proposal(member, marker.getString("change")).getString("state"), "committed"::equals);
        }
    }

    private List<String> readers(JsonObject resource) {
        return Stream.of(HOSPITAL, CLINIC, OFFICE, INSURER)
                .filter(member -> get(member, path(resource)).statusCode() == 200)
                .toList();
    }

    private boolean isConfidential(JsonObject resource) {
        return read(INSURER, path(resource)).getJsonObject("meta").encode().contains("confidential");
    }

    private static String path(JsonObject resource) {
        return "/fhir/" + resource.getString("resourceType") + "/" + resource.getString("id");
    }

    private String guardianView(String member) {
        String token = consortium.guardianToken(member, "father", patient);
        return Stream.of("", "/history")
                .map(route -> expect(
                                200,
                                await(consortium
                                        .anonymous(member, HttpMethod.GET, "/v1/cards/" + card + route)
                                        .bearerTokenAuthentication(token)
                                        .send()))
                        .bodyAsString())
                .collect(Collectors.joining());
    }

    private static JsonObject restricted(JsonObject resource) {
        return resource.put("meta", json("{security: [{system: ?, code: 'R'}]}", SecurityLabels.SYSTEM));
    }

    private static JsonObject icd(String code) {
        return json("{coding: [{system: 'http://hl7.org/fhir/sid/icd-10-cm', code: ?}]}", code);
    }

    private JsonObject diagnosis() {
        return json(
                "{resourceType: 'Condition', id: 'd1', subject: ?, code: ?}",
                reference("Patient/" + patient),
                icd(SECRET));
    }

    private JsonObject claim(String visit, String diagnosis) {
        return json(
                """
                {resourceType: 'Claim', id: ?, status: 'active', use: 'claim', type: {text: 'professional'},
                 insurer: {display: 'Example Health Plan'},
                 patient: ?, created: '2026-03-10', diagnosis: [{sequence: 1, diagnosisCodeableConcept: ?}],
                 item: [{sequence: 1, productOrService: {text: 'visit'}, encounter: [?]}]}
                """, UUID.randomUUID().toString(), reference("Patient/" + patient), icd(diagnosis), reference(visit));
    }
}
