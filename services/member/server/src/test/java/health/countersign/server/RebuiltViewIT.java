package health.countersign.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests rebuilding an organization's database after Kafka has deleted the outcome events of old proposals, such as
 * their expiry events.
 */
class RebuiltViewIT extends MemberApiTestBase {
    private static final List<String> OTHERS = List.of("hospital-b", "clinic", "billing-office", "insurer");

    @Test
    void expiredProposalWithDeletedOutcomeStaysExpired() throws Exception {
        String card = open(patient);
        JsonObject first = submit("hospital-a", changes(card), observation("o1", patient));
        committed("hospital-a", first);
        String expired = submitAndExpire(card, observation("o1", patient).put("status", "amended"));
        consortium.deleteOutcomes(Duration.ofMillis(1));

        for (String organization : OTHERS) {
            deleteView(organization);
            consortium.start(organization);
        }

        JsonObject correction = correct(
                "hospital-b", card, observation("o1", patient).put("status", "corrected"), first.getString("change"));
        JsonObject committed = proposal("hospital-b", correction.getString("change"));
        assertThat(committed.getString("state")).as(committed.encodePrettily()).isEqualTo("committed");
        assertThat(committed.getJsonArray("requires")).doesNotContain(expired);
        assertThat(proposal("clinic", expired).getString("state")).isEqualTo("expired");
    }

    /** Submits a proposal that expires because all reviewers are stopped, and returns its id. */
    private static String submitAndExpire(String card, JsonObject resource) throws Exception {
        for (String organization : OTHERS) {
            consortium.stop(organization);
        }
        JsonObject body = change(resource).put("deadlineSeconds", 1);
        String id = post("hospital-a", changes(card), body).bodyAsJsonObject().getString("change");
        assertThat(proposal("hospital-a", id).getString("state")).isEqualTo("expired");
        return id;
    }
}
