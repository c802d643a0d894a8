package health.countersign.member;

import static health.countersign.member.Laptop.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What an amended consortium can do: transactions over sections, consents, emergencies and erasures. */
class PatientsSayIT extends Ward {

    private static final String OWN = "hospital-a";
    private static final String OUTSIDE = "clinic";

    @BeforeAll
    void makeTheFirstAmendment() throws Exception {
        amend();
        laptop.stop(OUTSIDE);
        laptop.start(OUTSIDE); // a service knows those that were started before it
    }

    @Test
    void aTransactionOverSectionsIsCommittedTogether() throws Exception {
        HttpResponse<Buffer> answer =
                transaction(patient("urn-1"), observation("urn-2", "urn-1"), observation("urn-3", "urn-1"));

        assertThat(answer.statusCode()).as(answer.bodyAsString()).isEqualTo(200);
        assertThat(answer.bodyAsJsonObject().getJsonArray("entry"))
                .hasSize(3)
                .allSatisfy(entry -> assertThat(
                                ((JsonObject) entry).getJsonObject("response").getString("status"))
                        .isEqualTo("201 Created"));
        String card = get(OWN, "/v1/cards?patient=urn-1").getJsonArray("cards").getString(0);
        assertThat(history(OWN, card).getJsonArray("changes").stream()
                        .map(change -> ((JsonObject) change).getJsonObject("receipt"))
                        .toList())
                .hasSize(2)
                .containsOnly(history(OWN, card)
                        .getJsonArray("changes")
                        .getJsonObject(0)
                        .getJsonObject("receipt"));
    }

    @Test
    void nothingOfATransactionStandsIfOthersRefuseOneEntry() throws Exception {
        JsonObject patient = patient("never-1")
                .put("identifier", JsonArray.of(JsonObject.of("system", "urn:oid:1.2", "value", "7")));
        JsonObject foreign = observation("never-2", "never-1");
        foreign.getJsonObject("subject").put("identifier", JsonObject.of("system", "urn:oid:1.2", "value", "8"));

        HttpResponse<Buffer> answer = transaction(patient, foreign);

        assertThat(answer.statusCode()).as(answer.bodyAsString()).isEqualTo(422);
        assertThat(answer.bodyAsString()).contains("Bundle.entry[1]");
        assertThat(get(OWN, "/v1/cards?patient=never-1").getJsonArray("cards")).isEmpty();
    }

    @Test
    void forTwoPeopleTheAnswerSaysToSendTwo() throws Exception {
        HttpResponse<Buffer> answer =
                transaction(patient("one"), patient("other").put("birthDate", "1999-09-09"));

        assertThat(answer.statusCode()).isEqualTo(422);
        assertThat(answer.bodyAsString()).contains("Send a transaction for each");
    }

    @Test
    void anEmergencyOpensTheCardToWhoIsNoPartyUntilItIsEnded() throws Exception {
        String card = cardOfFew("fallen");
        assertThat(await(laptop.get(OUTSIDE, OUTSIDE, "/v1/cards/" + card)).statusCode())
                .isEqualTo(404);
        assertThat(post("insurer", "/v1/cards/" + card + "/emergency", JsonObject.of("reason", "curious"))
                        .statusCode())
                .isEqualTo(403);

        HttpResponse<Buffer> opened =
                post(OUTSIDE, "/v1/cards/" + card + "/emergency", JsonObject.of("reason", "after a fall"));

        assertThat(opened.statusCode()).as(opened.bodyAsString()).isEqualTo(202);
        until(() -> section(OUTSIDE, card, "medical").size() == 1
                && section(OWN, card, "consent").size() == 1);
        JsonObject consent = section(OWN, card, "consent").getJsonObject(0);
        assertThat(consent.getString("effect")).isEqualTo("enforced");
        assertThat(consent.encode()).contains("after a fall");
        assertThat(get(OWN, "/v1/cards/" + card).getJsonArray("readers")).containsExactly(OUTSIDE);

        committed(correct(
                OWN, card, consent.getJsonObject("resource").put("status", "inactive"), consent.getString("version")));
        until(() -> get(OUTSIDE, "/v1/cards/" + card).encode().contains("no-longer-reader"));
        assertThat(get(OWN, "/fhir/Consent/" + consent.getString("id")).encode())
                .contains("recorded-not-enforced");
    }

    @Test
    void aSectionIsErasedWhenEveryHolderAgreesAndEachGivesAReceipt() throws Exception {
        String card = cardOfFew("forgotten");
        String refused = erasure(card, JsonObject.of("keepUntil", "2999-12-31"));
        assertThat(proposal(OWN, refused).getString("state")).isEqualTo("rejected");
        until(() -> proposal(OWN, refused)
                .getJsonObject("erasure")
                .getJsonObject("keepUntil")
                .equals(JsonObject.of("hospital-b", "2999-12-31")));
        assertThat(section(OWN, card, "medical")).hasSize(1);

        String agreed = erasure(card, JsonObject.of("approve", true));

        until(() -> proposal("insurer", agreed)
                        .getJsonObject("erasure")
                        .getJsonArray("receipts")
                        .size()
                == 2);
        assertThat(section("hospital-b", card, "medical")).isEmpty();
        assertThat(get(OWN, "/fhir/Observation?patient=forgotten").encode())
                .contains("is erased: medical")
                .doesNotContain("canary");
        assertThat(history(OWN, card).getJsonArray("changes").getJsonObject(1).getString("content"))
                .isEqualTo("erased");
    }

    /** Proposed at the own hospital, and answered so at the other. */
    private static String erasure(String card, JsonObject answer) throws Exception {
        String change = post(OWN, "/v1/cards/" + card + "/erasures", JsonObject.of("section", "medical"))
                .bodyAsJsonObject()
                .getString("change");
        until(() -> get("hospital-b", "/v1/erasures").encode().contains(change));
        assertThat(post("hospital-b", "/v1/erasures/" + change + "/answer", answer)
                        .statusCode())
                .isEqualTo(204);
        return change;
    }

    /** With one Observation. */
    private static String cardOfFew(String patient) throws Exception {
        JsonArray parties = JsonArray.of(OWN, "hospital-b", "insurer");
        String card = committed(post(OWN, "/v1/cards", change(patient(patient)).put("parties", parties))
                .bodyAsJsonObject());
        return committed(submit(OWN, changes(card), observation("of-" + patient, patient)));
    }

    private static String committed(JsonObject taken) throws Exception {
        JsonObject report = proposal(OWN, taken.getString("change"));
        assertThat(report.getString("state")).as(report.encode()).isEqualTo("committed");
        return taken.getString("card");
    }

    private static HttpResponse<Buffer> transaction(JsonObject... resources) throws Exception {
        List<JsonObject> entries = Stream.of(resources)
                .map(resource -> JsonObject.of(
                        "resource",
                        resource,
                        "request",
                        JsonObject.of(
                                "method",
                                "PUT",
                                "url",
                                resource.getString("resourceType") + "/" + resource.getString("id"))))
                .toList();
        return post(
                OWN,
                "/fhir",
                JsonObject.of("resourceType", "Bundle", "type", "transaction", "entry", new JsonArray(entries)));
    }

    private static HttpResponse<Buffer> post(String organization, String path, JsonObject body) throws Exception {
        return await(laptop.post(organization, path, body));
    }

    private static JsonObject get(String organization, String path) throws Exception {
        return await(laptop.get(organization, organization, path)).bodyAsJsonObject();
    }

    private static void until(Callable<Boolean> holds) {
        Awaitility.await().atMost(PATIENCE).until(holds);
    }
}
