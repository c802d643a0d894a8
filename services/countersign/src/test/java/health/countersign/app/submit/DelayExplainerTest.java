package health.countersign.app.submit;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelayExplainerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"state":"pending","awaiting":["insurer","clinic"]}             | from insurer, clinic
            {"state":"pending","awaiting":[]}                               | the validator has not decided
            {"state":"endorsed","awaiting":["clinic"]}                      | not written it to the ledger
            {"state":"submitted"}                                           | not reached the event log
            {"state":"pending","awaiting":["clinic"],"away":["Kafka is x"]} | Kafka is x
            """)
    void namesTheComponentThatMustActNext(String status, String expected) {
        assertThat(DelayExplainer.ofChange(new JsonObject(status))).contains(expected);
    }
}
