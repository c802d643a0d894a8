package health.countersign.app.chart;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PatientLookupTest {
    private static final String MATCHES = """
        {"entry": [
          {"search": {"mode": "match"}, "resource": {"meta": {"versionId": "a"}, "name": [
            {"use": "nickname", "text": "Billie"}, {"use": "usual", "text": "Wilma Kestrel"}]}},
          {"search": {"mode": "match"}, "resource": {"meta": {"versionId": "b"}, "name": [
            {"use": "official", "text": "Ann Orr", "period": {"end": "2001"}}, {"text": "Ann Kestrel"}]}}]}""";

    @Test
    void listsSeveralMatchesByTheirPreferredNames() {
        assertThatThrownBy(() -> PatientLookup.findCard(PatientLookupTest::respond, "Kestrel"))
                .hasMessageEndingWith("\n  a  Wilma Kestrel\n  b  Ann Kestrel");
    }

    private static JsonNode respond(String path) {
        String card = path.substring(path.lastIndexOf('/') + 1);
        String json = path.startsWith("/fhir/") ? MATCHES : "{\"card\": \"" + card + "\"}";
        return PatientChart.parse(json.getBytes(StandardCharsets.UTF_8));
    }
}
