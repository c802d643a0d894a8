package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which parts of a medical change are disclosed to the other parties of its card, and how that is audited. */
class CitationIT extends SharedConsortiumTestBase {
    private static final String VISIT = "&encounter=Encounter/e1";

    private String card;
    private String change;

    @BeforeEach
    void confirm() throws Exception {

        card = open(patient);
        commit("hospital-a", card, encounter(patient));
        change = commit("hospital-a", card, observation("cited", patient).put("encounter", reference("Encounter/e1")));
    }

    @Test
    void claimWriterGetsLeavesButNeverFullContent() throws Exception {
        HttpResponse<Buffer> given = expect(200, getAs("billing-office", byReference("cited", "code") + VISIT));
        assertThat(given.bodyAsJsonObject().getString("change")).isEqualTo(change);
        assertThat(given.bodyAsJsonObject().getJsonArray("opened")).hasSize(3);
        expect(403, getAs("billing-office", byReference("cited", "content") + VISIT));
    }

    @Test
    void nonClaimWriterCannotEvenProbeForEntries() throws Exception {
        expect(403, getAs("insurer", byReference("cited", "code")));
        expect(403, getAs("insurer", byReference("unknown", "code")));
        expect(403, getAs("insurer", byChange("Observation/cited")));
        expect(403, getAs("insurer", byChange("Observation/unknown")));
    }

    @Test
    void sectionReaderMayCiteAnyField() throws Exception {
        expect(200, getAs("hospital-b", byReference("cited", "content")));
        expect(200, getAs("insurer", "/v1/cards/" + card + "/citation?reference=Patient/" + patient));
    }

    @Test
    void nonMemberGetsNothingDespiteValidToken() throws Exception {
        expect(404, getAs("stranger", byReference("cited", "code")));
    }

    @Test
    void auditsStatedReasonAndDefaultsToClaim() throws Exception {
        getAs("billing-office", byReference("cited", "code") + VISIT);
        getAs("billing-office", byChange("0") + VISIT + "&reason=asked%20by%20the%20auditor");
        getAs("hospital-b", byChange("0"));
        getMissing(byReference("unknown", "code"));

        JsonArray reads = getAs("hospital-a", "/v1/cards/" + card + "/reads")
                .bodyAsJsonObject()
                .getJsonArray("reads");

        assertThat(reads.stream().map(JsonObject.class::cast))
                .filteredOn(read -> read.getString("what").startsWith("citation " + change))
                .extracting(read -> read.getString("organization") + ": " + read.getString("reason"))
                .containsExactly("billing-office: claim", "billing-office: asked by the auditor", "hospital-b: null");
        assertThat(reads.getJsonObject(reads.size() - 1).getString("what"))
                .isEqualTo("no citation of Observation/unknown");
    }

    /**
     * Checks that the audit log names the billed Encounter when a request for a citation (proof of a committed entry)
     * has the {@code encounter} parameter.
     */
    @Test
    void auditsBilledEncounter() throws Exception {
        expect(200, getAs("billing-office", byReference("cited", "code") + "&encounter=Encounter/e1"));
        expect(409, getMissing(byReference("cited", "code") + "&encounter=Encounter/never"));

        assertThat(auditedReads("hospital-a", card))
                .contains("citation " + change + " for Encounter/e1", "no citation of Observation/cited")
                .doesNotContain("citation " + change);
    }

    @Test
    void claimWriterGetsOnlyEntriesOfTheBilledVisit() throws Exception {
        commit("hospital-a", card, observation("earlier", patient));
        commit("hospital-a", card, observation("same-day", patient).put("effectiveDateTime", "2026-03-01"));

        assertThat(List.of(byReference("cited", "code"), byChange("0"), byReference("earlier", "code") + VISIT))
                .allSatisfy(path -> assertThat(
                                expect(403, getAs("billing-office", path)).bodyAsString())
                        .contains("outside-billed-visit"));
        expect(200, getAs("billing-office", byReference("same-day", "code") + VISIT));
        expect(200, getAs("billing-office", "/v1/cards/" + card + "/citation?reference=Encounter/e1"));
        assertThat(auditedReads("hospital-a", card)).contains("no citation of Observation/earlier");
    }

    @Test
    void claimWriterGetsAPrescriptionWithoutAVisitOnlyByItsId() throws Exception {
        change = commit(
                "hospital-a",
                card,
                json(
                        "{resourceType: 'MedicationRequest', id: 'rx', status: 'active', subject: ?}",
                        reference("Patient/" + patient)));

        expect(200, getAs("billing-office", "/v1/cards/" + card + "/citation?reference=MedicationRequest/rx"));
        expect(403, getAs("billing-office", byChange("0")));
    }

    @Test
    void claimWithADiagnosisOfAnotherVisitIsCommittedWithoutItsCitation() throws Exception {
        commit("hospital-a", card, json("""
                {resourceType: 'Condition', id: 'old', subject: ?, code: {text: 'canary'}, recordedDate: '2020-01-01'}
                """, reference("Patient/" + patient)));
        JsonObject claim = json("""
                {resourceType: 'Claim', id: 'c1', status: 'active', use: 'claim', patient: ?,
                 diagnosis: [{sequence: 1, diagnosisReference: {reference: 'Condition/old'}}],
                 supportingInfo: [{sequence: 1, valueReference: {reference: 'Observation/cited'}}],
                 item: [{sequence: 1, encounter: [{reference: 'Encounter/e1'}]}]}
                """, reference("Patient/" + patient));

        String billed = commit("billing-office", card, claim);

        assertThat(proposal("billing-office", billed).encode()).contains("support-uncited");
        assertThat(auditedReads("hospital-a", card))
                .contains("citation " + change + " for Encounter/e1", "no citation of Condition/old");
    }

    @Test
    void rejectsMultilineOrOverlongReason() throws Exception {
        expect(400, getAs("billing-office", byChange("0") + "&reason=a%0Ab"));
        expect(400, getAs("billing-office", byChange("0") + "&reason=" + "x".repeat(201)));
    }

    @Test
    void batchHasTheResultsAndAuditEntriesOfSingleRequests() throws Exception {
        List<String> references = List.of("Observation/cited", "Observation/unknown", "Encounter/e1");
        for (String caller : List.of("billing-office", "hospital-b", "insurer", "stranger")) {
            int start = auditedCitations().size();
            List<Object> singly = references.stream()
                    .map(reference ->
                            await(requestWithoutWait(caller, HttpMethod.GET, "/citation?reference=" + reference + VISIT)
                                    .send()))
                    .<Object>map(response -> response.statusCode() == 200
                            ? response.bodyAsJsonObject()
                            : response.bodyAsJsonObject().getString("code"))
                    .toList();
            List<String> audited = auditedCitations().stream().skip(start).toList();

            List<JsonObject> results = citeAll(caller, references, new JsonObject());

            assertThat(results)
                    .map(result -> result.containsKey("citation")
                            ? result.getValue("citation")
                            : result.getJsonObject("problem").getValue("code"))
                    .isEqualTo(singly);
            assertThat(auditedCitations().stream().skip(start + audited.size())).isEqualTo(audited);
        }
    }

    @Test
    void serviceThatLacksTheRequestersLatestChangeDoesNotDenyAnEntry() {
        List<String> unknown = List.of("Observation/unknown");

        assertThat(Stream.of(change, "ab".repeat(32)))
                .map(after -> citeAll("billing-office", unknown, JsonObject.of("after", after))
                        .get(0)
                        .getJsonObject("problem")
                        .getInteger("status"))
                .containsExactly(409, 503);
    }

    @Test
    void batchNeverReturnsFullContent() {
        expect(
                400,
                await(requestWithoutWait("hospital-b", HttpMethod.POST, "/citations?fields=content")
                        .sendJsonObject(json("{entries: [{reference: 'Observation/cited'}]}"))));
    }

    /** Requests citations in batches, and continues after a partial response. */
    private List<JsonObject> citeAll(String caller, List<String> references, JsonObject body) {
        List<JsonObject> results = new ArrayList<>();
        while (results.size() < references.size()) {
            List<JsonObject> entries = references.stream()
                    .skip(results.size())
                    .map(reference -> JsonObject.of("reference", reference, "encounter", "Encounter/e1"))
                    .toList();
            HttpResponse<Buffer> response = await(requestWithoutWait(caller, HttpMethod.POST, "/citations")
                    .sendJsonObject(body.put("entries", entries)));
            expect(200, response)
                    .bodyAsJsonObject()
                    .getJsonArray("results")
                    .forEach(each -> results.add((JsonObject) each));
        }
        return results;
    }

    /** Returns a request about the card that does not wait for missing entries. */
    private HttpRequest<Buffer> requestWithoutWait(String caller, HttpMethod method, String path) {
        return consortium
                .anonymous("hospital-a", method, "/v1/cards/" + card + path)
                .bearerTokenAuthentication(consortium.token(caller));
    }

    private List<String> auditedCitations() {
        return auditedReads("hospital-a", card).stream()
                .filter(what -> what.contains("citation"))
                .toList();
    }

    private static HttpResponse<Buffer> getAs(String caller, String path) throws Exception {
        return await(consortium.get("hospital-a", caller, path));
    }

    /** Asks as the billing office for an entry that is never committed. The service waits as long as it is asked to. */
    private static HttpResponse<Buffer> getMissing(String path) {
        return await(consortium
                .request(consortium.anonymous("hospital-a", HttpMethod.GET, path), "billing-office")
                .putHeader("prefer", "wait=1")
                .send());
    }

    private String byReference(String id, String fields) {
        return "/v1/cards/%s/citation?reference=Observation/%s&fields=%s".formatted(card, id, fields);
    }

    private String byChange(String entry) {
        return "/v1/cards/%s/changes/%s/citation?entry=%s&fields=code".formatted(card, change, entry);
    }
}
