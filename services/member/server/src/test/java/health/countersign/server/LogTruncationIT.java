package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.embedded.broker.BrokerDiskSnapshot;
import health.countersign.processes.LongRunning;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests recovery after a Kafka broker restarts without its most recent writes, as can happen after a power failure. */
@LongRunning
class LogTruncationIT extends MemberApiTestBase {
    private static final int CARDS = 10;
    private static final int CHANGES_PER_CARD = 3;

    /**
     * Changes that the broker acknowledged and then lost must still be committed. This includes the first change to a
     * section of a card, which carries that section's encryption keys.
     */
    @ParameterizedTest(name = "everybody else is stopped, too: {0}")
    @ValueSource(booleans = {false, true})
    void commitsAcknowledgedChangesThatBrokerLost(boolean allStop) throws Exception {
        Map<String, String> patients = new HashMap<>();
        for (int i = 0; i < CARDS; i++) {
            patients.put(open(patient), patient);
        }
        BrokerDiskSnapshot before = consortium.brokerDisk();
        List<Future<HttpResponse<Buffer>>> sent = new ArrayList<>();
        for (int i = 0; i < CHANGES_PER_CARD; i++) {
            String id = "o" + i;
            patients.forEach((card, patient) ->
                    sent.add(consortium.post("hospital-a", changes(card), change(observation(id, patient)))));
        }
        List<JsonObject> acknowledged = acknowledged(sent);
        assertThat(acknowledged).hasSizeGreaterThan(CARDS);

        if (allStop) {
            consortium.stopValidator();
            consortium.stopMembers();
        }
        consortium.restartBroker(before);
        if (allStop) {
            consortium.start();
        }

        eventually(() -> assertThat(acknowledged).allSatisfy(each -> committed("hospital-a", each)));
        for (Map.Entry<String, String> card : patients.entrySet()) {
            commit("hospital-b", card.getKey(), observation("next", card.getValue()));
        }
    }

    private static List<JsonObject> acknowledged(List<Future<HttpResponse<Buffer>>> sent) throws Exception {
        List<JsonObject> acknowledged = new ArrayList<>();
        for (Future<HttpResponse<Buffer>> each : sent) {
            HttpResponse<Buffer> response = await(each);
            assertThat(response.statusCode()).as(response.bodyAsString()).isIn(202, 503);
            // Count only the accepted writes. A busy machine rejects some concurrent writes with 503.
            if (response.statusCode() == 202) {
                acknowledged.add(response.bodyAsJsonObject());
            }
        }
        return acknowledged;
    }
}
