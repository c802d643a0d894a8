package health.countersign.rules.resource;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FhirDocumentTest {
    @Test
    void originalIsNotStoredIfAnUnsupportedResourceNamesAnotherPatient() {
        assertThat(obstacle("\"subject\":{\"reference\":\"https://example.org/Patient/p1\"}"))
                .isEmpty();
        assertThat(obstacle("\"subject\":{\"reference\":\"Patient/p2\"}")).isPresent();
        assertThat(obstacle("\"contained\":[{\"resourceType\":\"Patient\"}]")).isPresent();
    }

    private static Optional<String> obstacle(String fields) {
        byte[] json = """
                {"entry":[{"resource":{"resourceType":"Patient","id":"p1"}},
                {"resource":{"resourceType":"MeasureReport",%s}}]}
                """.formatted(fields).getBytes(StandardCharsets.UTF_8);
        return new FhirDocument(FhirJsonCodec.read(json), Bytes.of(json), FhirDocument.JSON_TYPE).originalObstacle();
    }
}
