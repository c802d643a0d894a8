package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.arrayAt;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objectAt;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests transactions across sections, consents, emergency
 * access and erasures.
 */
class ConsentAndErasureIT extends MemberApiTestBase {

    private static final String OWN = "hospital-a";
    private static final String OUTSIDE = "clinic";

    @BeforeAll
    void connectPeers() {
        restart(OUTSIDE);
    }

    @Test
    void aTransactionOverSectionsIsCommittedTogether() throws Exception {
        HttpResponse<Buffer> answer = expect(
                200, transaction(patient("urn-1"), observation("urn-2", "urn-1"), observation("urn-3", "urn-1")));
        assertThat(answer.bodyAsJsonObject().getJsonArray("entry"))
                .hasSize(3)
                .allSatisfy(entry -> assertThat(
                                ((JsonObject) entry).getJsonObject("response").getString("status"))
                        .isEqualTo("201 Created"));
        String card = read(OWN, "/v1/cards?patient=urn-1").getJsonArray("cards").getString(0);
        assertThat(history(OWN, card).getJsonArray("changes").stream()
                        .map(change -> ((JsonObject) change).getJsonObject("receipt"))
                        .toList())
                .hasSize(2)
                .containsOnly(objectAt(history(OWN, card), "/changes/0/receipt"));
    }

    @Test
    void transactionStoresNothingIfOneEntryIsRefused() throws Exception {
        JsonObject patient = patient("never-1")
                .put("identifier", JsonArray.of(JsonObject.of("system", "urn:oid:1.2", "value", "7")));
        JsonObject foreign = observation("never-2", "never-1");
        foreign.getJsonObject("subject").put("identifier", JsonObject.of("system", "urn:oid:1.2", "value", "8"));

        HttpResponse<Buffer> answer = expect(422, transaction(patient, foreign));
        assertThat(answer.bodyAsString()).contains("Bundle.entry[1]");
        assertThat(read(OWN, "/v1/cards?patient=never-1").getJsonArray("cards")).isEmpty();
    }

    @Test
    void rejectsTransactionAboutTwoPatients() throws Exception {
        HttpResponse<Buffer> answer =
                expect(422, transaction(patient("one"), patient("other").put("birthDate", "1999-09-09")));
        assertThat(answer.bodyAsString()).contains("Send one transaction per patient");
    }

    @Test
    void bothApisReportTheRestrictionThatEnforcesARefusal() throws Exception {
        JsonObject refusal = json("""
{resourceType: 'Consent', id: 'refusal', status: 'active', patient: ?, category: [{text: 'privacy'}],
 scope: {coding: [{code: 'patient-privacy'}]}, policyRule: {coding: [{code: 'OPTIN'}]},
 provision: {type: 'deny', purpose: [{code: 'TREAT'}]}}
""", reference("Patient/refuses"));

        JsonObject response = expect(200, transaction(patient("refuses"), observation("before", "refuses"), refusal))
                .bodyAsJsonObject();

        assertThat(response.getJsonArray("entry")).hasSize(3);
        assertThat(objectAt(response, "/entry/2/response/outcome").encode())
                .contains("refusal-applied-stricter", "Applied as an opt-out");
        String card =
                read(OWN, "/v1/cards?patient=refuses").getJsonArray("cards").getString(0);
        JsonObject stored = section(OWN, card, "consent").stream()
                .map(JsonObject.class::cast)
                .filter(entry -> !entry.containsKey("derivedFrom"))
                .findFirst()
                .orElseThrow();
        assertThat(stored.getJsonObject("refusal"))
                .isEqualTo(json("{stricter: true, guardians: [], restrictions: [{excluded: []}]}"));
        assertThat(read(OWN, "/fhir/Consent/" + stored.getString("id")).encode())
                .contains("\"enforced\"", "refusal-applied-stricter");
        until(() -> read("hospital-b", "/v1/cards/" + card).encode().contains("opted-out"));

        JsonObject future = stored.getJsonObject("resource")
                .put("provision", json("{provision: [{type: 'deny', period: {start: '2999'}}]}"));
        JsonObject accepted = correct(OWN, card, future, stored.getString("version"));
        assertThat(objectAt(accepted, "/warnings/0").encode()).contains("refusal-applied", "opt-out from 2999-01-01");
        committed(OWN, accepted);
        until(() -> !read("hospital-b", "/v1/cards/" + card).encode().contains("opted-out"));
    }

    @Test
    void emergencyOpensCardToNonPartyUntilEnded() throws Exception {
        String card = restrictedCard("fallen");
        expect(404, get(OUTSIDE, "/v1/cards/" + card));
        expect(403, post("insurer", "/v1/cards/" + card + "/emergency", JsonObject.of("reason", "curious")));

        expect(202, post(OUTSIDE, "/v1/cards/" + card + "/emergency", JsonObject.of("reason", "after a fall")));
        until(() -> section(OUTSIDE, card, "medical").size() == 2
                && section(OWN, card, "consent").size() == 1);
        JsonObject consent = section(OWN, card, "consent").getJsonObject(0);
        assertThat(consent.getString("effect")).isEqualTo("enforced");
        assertThat(read(OWN, "/v1/cards/" + card + "/emergencies").encode()).contains("after a fall");
        assertThat(read(OWN, "/v1/cards/" + card).getJsonArray("readers")).containsExactly(OUTSIDE);

        committed(
                OWN,
                correct(
                        OWN,
                        card,
                        consent.getJsonObject("resource").put("status", "inactive"),
                        consent.getString("version")));
        until(() -> read(OUTSIDE, "/v1/cards/" + card).encode().contains("no-longer-reader"));
        assertThat(read(OWN, "/fhir/Consent/" + consent.getString("id")).encode())
                .contains("recorded-not-enforced");
    }

    @Test
    void anEmergencyAndAHandoverReachTheLinkedCardUntilTheCardsAreDeclaredDifferent() throws Exception {
        JsonArray name = JsonArray.of(json("{family: 'Achterholt', given: ['Marit']}"));
        String one = restrictedCard(patient("linked-1").put("name", name));
        String other = restrictedCard(patient("linked-2").put("name", name));
        until(() -> read(OWN, "/v1/possible-duplicates?card=" + one).encode().contains(other));
        decide(one, other, "same");
        assertThat(read(OWN, "/v1/possible-duplicates?card=" + one).getJsonArray("pairs"))
                .isEmpty();

        expect(202, post(OUTSIDE, "/v1/cards/" + one + "/emergency", JsonObject.of("reason", "found unconscious")));
        eventually(() -> {
            assertThat(arrayAt(read(OUTSIDE, "/v1/cards/" + one), "/joined")).hasSize(2);
            assertThat(section(OUTSIDE, other, "medical")).hasSize(1);
        });

        JsonObject handover = json("{parties: ?, history: true}", List.of(OWN, "hospital-b", "billing-office"));
        JsonObject accepted = expect(202, post(OWN, "/v1/cards/" + one + "/parties", handover))
                .bodyAsJsonObject();
        committed(OWN, accepted);
        committed(OWN, objectAt(accepted, "/linkedChanges/0"));
        assertThat(read(OWN, "/v1/cards/" + other).getJsonArray("parties"))
                .containsExactlyInAnyOrder(OWN, "hospital-b", "billing-office");

        decide(one, other, "different");
        until(() -> read(OUTSIDE, "/v1/cards/" + other).encode().contains("no-longer-reader"));
        assertThat(read(OWN, "/v1/cards/" + one).getJsonArray("readers")).containsExactly(OUTSIDE);
    }

    private static void decide(String one, String other, String decision) {
        JsonObject request = JsonObject.of("cards", JsonArray.of(one, other), "decision", decision);
        assertThat(expect(202, post(OWN, "/v1/possible-duplicates/decisions", request))
                        .bodyAsJsonObject()
                        .getJsonArray("changes"))
                .hasSize(2)
                .allSatisfy(change -> committed(OWN, (String) change));
    }

    @Test
    void aSectionIsErasedWhenEveryHolderAgreesAndEachGivesAReceipt() throws Exception {
        String card = restrictedCard("forgotten");
        String refused = erasure(card, JsonObject.of("keepUntil", "2999-12-31"));
        assertThat(proposal(OWN, refused).getString("state")).isEqualTo("rejected");
        until(() -> objectAt(proposal(OWN, refused), "/erasure/keepUntil")
                .equals(JsonObject.of("hospital-b", "2999-12-31")));
        assertThat(section(OWN, card, "medical")).hasSize(1);

        String agreed = erasure(card, JsonObject.of("approve", true));

        until(() -> arrayAt(proposal("insurer", agreed), "/erasure/receipts").size() == 2);
        assertThat(section("hospital-b", card, "medical")).isEmpty();
        assertThat(read(OWN, "/fhir/Observation?patient=forgotten").encode())
                .contains("have been erased: medical")
                .doesNotContain("canary");
        assertThat(history(OWN, card).getJsonArray("changes").getJsonObject(1).getString("content"))
                .isEqualTo("erased");
    }

    @Test
    void erasedPatientIsRefusedOnEveryRouteUnlessRegisteredAsNew() throws Exception {
        String id = "0f6f0c1e-52b1-4d0c-8f43-7f2f4a6b9c11";
        String card = restrictedCard(id);
        String change = expect(202, post(OWN, "/v1/cards/" + card + "/erasures", JsonObject.of("wholeCard", true)))
                .bodyAsJsonObject()
                .getString("change");
        for (String holder : List.of("hospital-b", "insurer")) {
            until(() -> read(holder, "/v1/erasures").encode().contains(change));
            expect(204, post(holder, "/v1/erasures/" + change + "/answer", JsonObject.of("approve", true)));
        }
        committed(OWN, JsonObject.of("change", change));
        JsonObject result = observation("of-" + id, id);

        assertThat(List.of(post(OWN, "/v1/cards", change(patient(id))), transaction(patient(id), result)))
                .allSatisfy(response -> assertThat(expect(422, response).bodyAsString())
                        .contains("patient-erased", "registration=new"));

        String check = "/fhir/Patient/$check-erased";
        JsonObject bundle = bundleOf(patient(id), result);
        assertThat(expect(422, post(OWN, check, bundle)).bodyAsString()).contains("patient-erased");
        expect(400, post(OWN, "/v1/cards?registration=old", change(patient(id))));
        String second = committed(
                        OWN,
                        post(OWN, "/v1/cards?registration=new", change(patient(id)))
                                .bodyAsJsonObject())
                .getString("card");
        assertThat(List.of(
                        post(OWN, check, bundle),
                        post(OWN, "/v1/cards/" + second + "/changes", change(result)),
                        post(OWN, "/fhir/Observation", result)))
                .allSatisfy(response ->
                        assertThat(expect(422, response).bodyAsString()).contains("entry-erased"));
        JsonObject created = expect(201, post(OWN, "/fhir/Observation?registration=new", result))
                .bodyAsJsonObject();
        result.put("id", created.getString("id"));
        expect(200, post(OWN, check, bundle));
    }

    @Test
    void formerPartyErasesItsOwnCopyAndRecoversItWhenItReturns() throws Exception {
        String leaving = "hospital-b";
        String card = restrictedCard("moved-away");
        String path = "/v1/cards/" + card + "/own-copy/erasure";
        until(() -> section(leaving, card, "medical").size() == 1);
        assertThat(expect(409, post(leaving, path, JsonObject.of())).bodyAsString())
                .contains("still-party");
        handOver(card, OWN, OUTSIDE, "insurer");
        until(() -> read(leaving, "/v1/cards/" + card).encode().contains("no-longer-party"));

        expect(400, post(leaving, path, JsonObject.of("acceptLoss", "yes")));
        JsonObject result = expect(200, post(leaving, path, JsonObject.of())).bodyAsJsonObject();

        assertThat(result.getJsonArray("parties")).containsExactly(OUTSIDE, OWN, "insurer");
        assertThat(read(leaving, "/v1/cards/" + card).encode())
                .contains("own-copy-erased")
                .doesNotContain("moved-away");
        assertThat(history(leaving, card)
                        .getJsonArray("changes")
                        .getJsonObject(1)
                        .getString("content"))
                .isEqualTo("erased");
        assertThat(read(leaving, "/v1/cards/" + card + "/reads").encode()).containsOnlyOnce("erasure of own copy");
        assertThat(read(OWN, "/v1/cards/" + card).encode()).doesNotContain("erased");

        handOver(card, OWN, leaving, "insurer");
        until(() -> section(leaving, card, "medical").size() == 1);
    }

    private static void handOver(String card, String... parties) throws Exception {
        JsonObject handover = json("{parties: ?, history: true}", List.of(parties));
        committed(
                OWN,
                expect(202, post(OWN, "/v1/cards/" + card + "/parties", handover))
                        .bodyAsJsonObject());
    }

    /**
     * Requests an erasure at the card's own hospital. Then has hospital-b respond with the given approval or refusal.
     */
    private static String erasure(String card, JsonObject answer) throws Exception {
        String change = post(OWN, "/v1/cards/" + card + "/erasures", JsonObject.of("section", "medical"))
                .bodyAsJsonObject()
                .getString("change");
        until(() -> read("hospital-b", "/v1/erasures").encode().contains(change));
        expect(204, post("hospital-b", "/v1/erasures/" + change + "/answer", answer));
        return change;
    }

    /** Creates a card with one Observation. Only some of the members are its parties. */
    private static String restrictedCard(String patient) throws Exception {
        return restrictedCard(patient(patient));
    }

    private static String restrictedCard(JsonObject resource) throws Exception {
        String patient = resource.getString("id");
        JsonObject opening = change(resource).put("parties", JsonArray.of(OWN, "hospital-b", "insurer"));
        String card = committed(OWN, post(OWN, "/v1/cards", opening).bodyAsJsonObject())
                .getString("card");
        commit(OWN, card, observation("of-" + patient, patient));
        return card;
    }

    private static HttpResponse<Buffer> transaction(JsonObject... resources) throws Exception {
        List<JsonObject> entries = Stream.of(resources)
                .map(resource -> json(
                        "{resource: ?, request: {method: 'PUT', url: ?}}",
                        resource,
                        resource.getString("resourceType") + "/" + resource.getString("id")))
                .toList();
        return post(
                OWN,
                "/fhir",
                JsonObject.of("resourceType", "Bundle", "type", "transaction", "entry", new JsonArray(entries)));
    }

    private static JsonObject bundleOf(JsonObject patient, JsonObject entry) {
        return JsonObject.of(
                "resourceType",
                "Bundle",
                "entry",
                JsonArray.of(JsonObject.of("resource", patient), JsonObject.of("resource", entry)));
    }
}
