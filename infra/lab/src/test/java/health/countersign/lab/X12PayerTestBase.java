package health.countersign.lab;

import static health.countersign.lab.X12Text.loops;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.Response;
import health.countersign.client.RestClient;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;

/** Adds the gateway of an insurer that speaks only X12. */
abstract class X12PayerTestBase extends X12GatewayTestBase {
    static final String INSURER = "insurer";
    static final String PRACTICE_NPI = "1234567893";
    static RestClient payer;

    @BeforeAll
    static void startPayer() {
        URI address = startGateway(
                INSURER,
                Map.of(
                        "role", "payer",
                        "folder", directory.resolve(INSURER).toString(),
                        "settle", "100ms",
                        "claims", "1s"));
        payer = client(address, INSURER, INSURER);
    }

    static Response fetch(String query) {
        return validated(payer.get("/v1/claims?" + query).await());
    }

    /** Waits until the payer's gateway has a claim with this number and text, and returns its 837. */
    static String awaitClaim(String number, String text) {
        return until(
                        () -> loops(fetch("number=" + number).body().toString(), "ISA").stream()
                                .filter(claim -> claim.contains(text))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Posts a file once, and returns the report's claims. */
    static List<JsonObject> post(RestClient gateway, String route, String file) {
        Response response = validated(gateway.post(route, Buffer.buffer(file), Map.of("prefer", "wait=20"))
                .await());
        assertThat(response.json().getJsonArray("problems"))
                .as(response.body().toString())
                .isEmpty();
        return objects(response.json().getJsonArray("claims"));
    }

    /** Posts a file until all of its claims are delivered. */
    static List<JsonObject> deliver(RestClient gateway, String route, String file) {
        return until(
                () -> post(gateway, route, file),
                claims -> claims.stream()
                        .allMatch(claim -> claim.getString("state").equals("delivered")));
    }

    static void respondWith(String file) {
        deliver(payer, "/v1/remittances", file);
    }
}
