package health.countersign.gateway.hl7v2;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageWarningsTest {
    @Test
    void statusReportHasAllWarningsUnlessItWithholdsPatientData(@TempDir Path directory) throws IOException {
        GatewayFixture fixture = new GatewayFixture(directory);
        try {
            String message = GatewayFixture.message(
                    "ORU^R01", "1", "OBR|1||A|Panel", "OBX|1|NM|K||4||||||F|||never\r".repeat(25));

            assertThat(fixture.send(message)).contains("|15 of 25 warnings omitted\r");
            assertThat(fixture.await(message, "delivered").path("warnings"))
                    .hasSize(25)
                    .anyMatch(warning -> warning.asText().startsWith("OBX^25^14: The value is not a valid date"));

            fixture.service.unavailable.set(true);
            assertThat(fixture.report(message).fieldNames())
                    .toIterable()
                    .contains("withheld")
                    .doesNotContain("warnings");
        } finally {
            fixture.vertx.close().await();
        }
    }
}
