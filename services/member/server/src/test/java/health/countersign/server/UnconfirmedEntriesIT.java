package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests entries that a hospital writes while no other medical organization is available to review them. */
class UnconfirmedEntriesIT extends MemberApiTestBase {
    private static final int SECONDS = 8;
    private static final int LONG = 3_600;

    private boolean reviewersStopped;

    @AfterEach
    void startReviewers() throws Exception {
        if (reviewersStopped) {
            reviewersStopped = false;
            consortium.start("hospital-b");
            consortium.start("clinic");
        }
    }

    private void stopReviewers() throws Exception {
        reviewersStopped = true;
        consortium.stop("hospital-b");
        consortium.stop("clinic");
    }

    @Test
    void unconfirmedAllergyIsVisibleAtOnceAndResubmittedUntilConfirmed() throws Exception {
        String card = open(patient);
        stopReviewers();

        String first = propose(card, allergy(patient), SECONDS);

        JsonObject entry = unconfirmed("hospital-a", card, "medical").getJsonObject(0);
        assertThat(entry.getString("id")).isEqualTo("penicillin");
        assertThat(entry.getString("state")).isIn("submitted", "pending");
        assertThat(entry.getJsonArray("awaiting")).containsExactly("clinic", "hospital-b");
        assertThat(entry.getJsonObject("resource")).isEqualTo(allergy(patient));
        assertThat(section("hospital-a", card, "medical")).isEmpty();
        assertThat(unconfirmed("insurer", card, "medical")).isEmpty();

        eventually(() -> {
            JsonObject expired = proposal("hospital-a", first);
            assertThat(expired.getString("state")).as(expired.encodePrettily()).isEqualTo("expired");
            assertThat(expired.getString("replacedBy")).isNotEmpty();
        });
        restart("hospital-a");
        assertThat(unconfirmed("hospital-a", card, "medical")).hasSize(1);

        startReviewers();

        eventually(() -> assertThat(section("clinic", card, "medical")).hasSize(1));
        eventually(() -> assertThat(unconfirmed("clinic", card, "medical")).isEmpty());
        assertThat(history("clinic", card).getJsonArray("changes")).hasSize(2);
    }

    @Test
    void withdrawnChangeIsReportedAndNeverResubmitted() throws Exception {
        String card = open(patient);
        stopReviewers();
        String change = propose(card, allergy(patient), LONG);

        eventually(() -> expect(403, withdraw("insurer", change)));
        expect(200, withdraw("hospital-a", change));
        assertThat(withdraw("hospital-a", change).statusCode()).as("again").isEqualTo(200);
        for (String organization : List.of("hospital-a", "insurer")) {
            eventually(() -> {
                JsonObject withdrawn = proposal(organization, change);
                assertThat(withdrawn.getString("state"))
                        .as(withdrawn.encodePrettily())
                        .isEqualTo("rejected");
                assertThat(withdrawn.getJsonObject("outcome").getString("code")).isEqualTo("withdrawn");
                assertThat(withdrawn.containsKey("replacedBy")).isFalse();
            });
        }
        assertThat(unconfirmed("hospital-a", card, "medical")).isEmpty();
    }

    /**
     * Withdraws changes while reviewers are approving them. A change must never be reported as both withdrawn and
     * committed.
     */
    @Test
    void onlyUncommittedChangesAreReportedAsWithdrawn() throws Exception {
        String card = open(patient);
        Map<String, Future<HttpResponse<Buffer>>> responses = new LinkedHashMap<>();
        for (int i = 0; i < 10; i++) {
            String change = submit("hospital-a", changes(card), observation("o" + i, patient))
                    .getString("change");
            responses.put(change, withdrawal("hospital-a", change));
        }

        for (Map.Entry<String, Future<HttpResponse<Buffer>>> each : responses.entrySet()) {
            eventually(() -> assertThat(proposal("hospital-a", each.getKey()).getBoolean("final"))
                    .isTrue());
            JsonObject ended = proposal("hospital-a", each.getKey());
            boolean committed = ended.getString("state").equals("committed");
            assertThat(await(each.getValue()).statusCode())
                    .as(ended.encodePrettily())
                    .isEqualTo(committed ? 409 : 200);
            assertThat(ended.getBoolean("withdrawn", false)).isEqualTo(!committed);
        }
    }

    @Test
    void storesApprovalsOfNonDecidingBillingParties() throws Exception {
        String card = open(UUID.randomUUID().toString());
        String opening = textAt(history("hospital-a", card), "/changes/0/change");

        eventually(() -> assertThat(proposal("hospital-a", opening).getJsonArray("approvals").stream()
                        .map(approval -> ((JsonObject) approval).getString("organization")))
                .contains("billing-office", "insurer"));
        expect(409, withdraw("hospital-a", opening));
        assertThat(auditedReads("hospital-a", card)).contains("withdrawal " + opening);
    }

    private static String propose(String card, JsonObject resource, int seconds) throws Exception {
        JsonObject body = change(resource).put("deadlineSeconds", seconds).put("repeat", true);
        return expect(202, post("hospital-a", changes(card), body))
                .bodyAsJsonObject()
                .getString("change");
    }

    private static HttpResponse<Buffer> withdraw(String organization, String change) throws Exception {
        return await(withdrawal(organization, change));
    }

    private static Future<HttpResponse<Buffer>> withdrawal(String organization, String change) {
        String path = "/v1/proposals/" + change;
        return request(organization, HttpMethod.DELETE, path).send();
    }

    private static JsonObject allergy(String patient) {
        return json("""
                {resourceType: 'AllergyIntolerance', id: 'penicillin',
                 code: {coding: [{system: 'http://snomed.info/sct', code: '91936005',
                 display: 'Allergy to penicillin'}]}, patient: {reference: ?}}
                """, "Patient/" + patient);
    }

    private static JsonArray unconfirmed(String organization, String card, String section) {
        return part(organization, card, section + "/unconfirmed");
    }
}
