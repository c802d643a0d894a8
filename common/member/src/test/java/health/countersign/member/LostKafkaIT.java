package health.countersign.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.json.JsonObject;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Ledger and read models are there, and Kafka was set up anew. */
class LostKafkaIT extends Ward {
    @Test
    void whatWasOpenIsSentAgainAndCommitted() throws Exception {
        String patient = UUID.randomUUID().toString();
        String card = open(patient);
        JsonObject first = submit("hospital-a", changes(card), observation("o1", patient));
        assertThat(state("hospital-a", first)).isEqualTo("committed");
        laptop.stopValidator();
        JsonObject amendment = pending(card, observation("o1", patient).put("status", "amended"));
        JsonObject addition = pending(card, observation("o2", patient));

        laptop.loseKafka();

        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(state("hospital-b", amendment)).isEqualTo("committed");
            assertThat(state("hospital-b", addition)).isEqualTo("committed");
        });
        JsonObject correction = correct(
                "hospital-b",
                card,
                observation("o1", patient).put("status", "corrected"),
                amendment.getString("change"));
        assertThat(state("hospital-b", correction)).isEqualTo("committed");
    }

    /** What another hospital knows and nobody decides. */
    private static JsonObject pending(String card, JsonObject resource) throws Exception {
        JsonObject proposed = submit("hospital-a", changes(card), resource);
        String path = "/v1/proposals/" + proposed.getString("change");
        await().atMost(PATIENCE).untilAsserted(() -> {
            var asked = laptop.client().get(laptop.port("hospital-b"), "127.0.0.1", path);
            var told = laptop.request(asked, "hospital-b").putHeader("prefer", "respond-async");
            assertThat(Laptop.await(told.send()).bodyAsJsonObject().getString("state"))
                    .isEqualTo("pending");
        });
        return proposed;
    }

    /** What becomes of it, if that is soon. */
    private static String state(String organization, JsonObject proposed) throws Exception {
        return proposal(organization, proposed.getString("change")).getString("state");
    }
}
