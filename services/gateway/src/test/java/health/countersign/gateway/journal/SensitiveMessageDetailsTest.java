package health.countersign.gateway.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class SensitiveMessageDetailsTest {
    @Test
    void readsDetailsThatWereStoredWithoutCodesAndWarnings() throws IOException {
        String stored = """
                {"type": "ORU^R01", "numbers": ["M1"], "patients": [], "reason": "patient-unknown: Not found.",
                 "entries": [], "history": []}""";

        SensitiveMessageDetails details = new JsonMapper().readValue(stored, SensitiveMessageDetails.class);

        assertThat(details.numbers()).containsExactly("M1");
        assertThat(details.codes()).containsExactly("patient-unknown");
        assertThat(details.warnings()).isEmpty();
    }
}
