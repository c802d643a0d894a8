package health.countersign.server;

import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.LongRunning;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import org.junit.jupiter.api.Test;

/** Tests that patient records stay readable while no Kafka broker is available. */
@LongRunning
class KafkaOutageIT extends MemberApiTestBase {
    @Test
    void startsWithoutKafkaAndWarnsOfStaleData() throws Exception {
        String card = open(patient);
        submit("hospital-a", changes(card), observation("o1", patient));
        eventually(() -> assertThat(section("clinic", card, "medical")).hasSize(1));
        consortium.stop("clinic");
        consortium.broker.close();

        consortium.start("clinic");

        HttpResponse<Buffer> found = expect(200, get("clinic", "/fhir/Observation?patient=" + patient));
        assertThat(found.getHeader("warning")).isNotEmpty();
        assertThat(found.bodyAsJsonObject().getInteger("total")).isEqualTo(1);
        assertThat(found.bodyAsString()).contains("view-behind");
        JsonObject read = read("clinic", "/v1/cards/" + card);
        assertThat(read.getJsonArray("flags"))
                .isEqualTo(new JsonArray().add(new JsonObject().put("code", "view-behind")));
        assertThat(consortium.readiness("clinic")).isEqualTo(200);
    }
}
