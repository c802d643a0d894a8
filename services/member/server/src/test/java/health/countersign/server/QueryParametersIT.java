package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.http.OpenApiContractValidator;
import health.countersign.restapi.MemberApiRouter;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that the server accepts exactly the query parameter values that the OpenAPI schema allows. Every parameter is
 * tried with valid and invalid values.
 */
class QueryParametersIT extends SharedConsortiumTestBase {
    private static final List<String> VALUES = List.of(
            "",
            "-1",
            "0",
            "1",
            "999",
            "1000",
            "a|b",
            "a|",
            "code, period",
            "code,",
            "Patient/1",
            "Patient?name=x",
            "0e0a1f6c-2f43-4a0e-9c0f-8f3f6f0a7b11",
            "x".repeat(200),
            "x".repeat(201));

    @Test
    void rejectsExactlyTheValuesThatSchemaRejects() throws Exception {
        String card = open(patient);
        String change = section("hospital-a", card, "identity").getJsonObject(0).getString("version");
        OpenApiContractValidator contract = new OpenApiContractValidator(MemberApiRouter.document());
        List<String> disagreements = new ArrayList<>();

        for (Map.Entry<String, List<JsonObject>> query : contract.queries().entrySet()) {
            String path = query.getKey()
                    .replace("{card}", card)
                    .replace("{change}", change)
                    .replace("{number}", "1");
            for (JsonObject parameter : query.getValue()) {
                String name = parameter.getString("name");
                // Try only valid values for "zone", because the schema cannot tell valid time zones from invalid ones.
                for (String value : name.equals("zone") ? List.of("America/Chicago", "UTC") : VALUES) {
                    int status = status(path, required(path, patient), name, value);
                    if ((status == 400) == contract.accepts(parameter, value)) {
                        disagreements.add("%s?%s=%s: %d".formatted(query.getKey(), name, value, status));
                    }
                }
            }
        }

        assertThat(disagreements).isEmpty();
    }

    private static Map<String, String> required(String path, String patient) {
        return path.endsWith("/visits")
                ? Map.of("from", "2026-03-09", "author", "hospital-a")
                : Map.of("reference", "Patient/" + patient);
    }

    private static int status(String path, Map<String, String> defaults, String name, String value) throws Exception {
        HttpRequest<Buffer> request = consortium.anonymous("hospital-a", HttpMethod.GET, path);
        defaults.forEach(request::setQueryParam);
        return await(request.setQueryParam(name, value)
                        .bearerTokenAuthentication(consortium.token("hospital-a"))
                        .send())
                .statusCode();
    }
}
