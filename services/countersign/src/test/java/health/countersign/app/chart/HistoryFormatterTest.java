package health.countersign.app.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class HistoryFormatterTest {
    private static final String HISTORY = """
            {"changes": [{"change": "c1", "content": "waiting", "at": 9000}, {"change": "c2", "content": "unavailable"},
             {"change": "c3", "content": "damaged", "at": 1000}, {"change": "c4", "content": "erased", "at": 2000},
             {"change": "c5", "content": "closed", "at": 3000}]}""";

    @Test
    void explainsAbsentContentAndKeepsTheLedgerOrder() {
        TwoColumnLayout layout = new TwoColumnLayout(120);

        new HistoryFormatter(new PatientChart(HistoryFormatterTest::respond, "a", Clock.systemUTC()), layout).write();

        assertThat(String.join("\n", layout.lines()))
                .containsSubsequence(
                        "is missing here",
                        "change c1",
                        "is missing here",
                        "change c2",
                        "is damaged",
                        "change c3",
                        "was erased",
                        "change c4",
                        "not allowed to read",
                        "change c5");
    }

    private static JsonNode respond(String path) {
        String body = path.contains("/history") ? HISTORY : "{\"card\": \"a\"}";
        return PatientChart.parse(body.getBytes(StandardCharsets.UTF_8));
    }
}
