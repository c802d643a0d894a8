package health.countersign.gateway.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FhirServerTest {
    @Test
    void writesDecimalsWithTrailingZerosAndWithoutAnExponent() throws IOException {
        String numbers = "[7.20,0.00000010]";

        assertThat(FhirServer.JSON.writeValueAsString(FhirServer.JSON.readTree(numbers)))
                .isEqualTo(numbers);
    }
}
