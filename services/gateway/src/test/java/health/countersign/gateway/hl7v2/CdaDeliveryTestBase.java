package health.countersign.gateway.hl7v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Starts a gateway, and sends it CDA documents. */
abstract class CdaDeliveryTestBase {
    GatewayFixture fixture;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
    }

    @AfterEach
    void stop() {
        fixture.stop();
        fixture.vertx.close().await();
    }

    /** Sends a document, and returns the gateway's report once the document is delivered or refused. */
    JsonNode send(String xml) {
        return send(xml, "");
    }

    JsonNode send(String xml, String query) {
        HttpResponse<String> response = fixture.http("POST", "/v1/documents" + query, xml);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return awaitOutcome(StubService.json(response.body()).path("message").asText());
    }

    JsonNode awaitOutcome(String message) {
        String path = "/v1/messages/" + message;
        return GatewayFixture.await()
                .atMost(GatewayFixture.TIMEOUT)
                .until(
                        () -> StubService.json(fixture.http("GET", path, "").body()),
                        report -> report.path("state").asText().matches("delivered|refused"));
    }

    void deliver(String xml) {
        JsonNode report = send(xml);
        assertThat(report.path("state").asText()).as(report.toString()).isEqualTo("delivered");
    }

    List<String> stored(String type, String pointer) {
        return fixture.service.of("P1", type).stream()
                .map(resource -> resource.at(pointer).asText())
                .toList();
    }

    static String version(int number) {
        return "<setId root='2.999.6' extension='S'/><versionNumber value='" + number + "'/>";
    }
}
