package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

/**
 * Tests recovery after Kafka is replaced with an empty cluster, while the ledger and the organizations' databases
 * survive.
 */
class LostKafkaIT extends MemberApiTestBase {
    @Test
    void resendsAndCommitsPendingChanges() throws Exception {
        String card = open(patient);
        commit("hospital-a", card, observation("o1", patient));
        consortium.stopValidator();
        JsonObject amendment = pending(card, observation("o1", patient).put("status", "amended"));
        JsonObject addition = pending(card, observation("o2", patient));

        consortium.loseKafka();

        eventually(() -> {
            committed("hospital-b", amendment);
            committed("hospital-b", addition);
        });
        JsonObject correction = correct(
                "hospital-b",
                card,
                observation("o1", patient).put("status", "corrected"),
                amendment.getString("change"));
        committed("hospital-b", correction);
    }

    /** Submits a change and waits until another hospital reports it as pending. */
    private static JsonObject pending(String card, JsonObject resource) throws Exception {
        JsonObject proposed = submit("hospital-a", changes(card), resource);
        String path = "/v1/proposals/" + proposed.getString("change");
        eventually(() -> {
            var anonymous = consortium.anonymous("hospital-b", HttpMethod.GET, path);
            var authorized = consortium.request(anonymous, "hospital-b").putHeader("prefer", "respond-async");
            assertThat(await(authorized.send()).bodyAsJsonObject().getString("state"))
                    .isEqualTo("pending");
        });
        return proposed;
    }
}
