package health.countersign.restapi;

import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.http.OpenApiContractValidator;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ApiContractTest {
    private static final String JSON = "application/json";

    private final OpenApiContractValidator contract = new OpenApiContractValidator(MemberApiRouter.document());
    private final JsonObject history = json("""
                {card: ?, organization: 'hospital-a', parties: ['hospital-a'], flags: [], changes: [],
                 proposals: []}
                """, UUID.randomUUID().toString());

    @Test
    void acceptsDocumentedResponse() {
        assertThat(faultOf(200, JSON, history)).isEmpty();
    }

    @Test
    void rejectsUndocumentedFieldAtAnyDepth() {
        JsonObject flag = new JsonObject().put("code", "stale").put("new", 1);

        assertThat(faultOf(200, JSON, history.copy().put("new", 1))).isPresent();
        assertThat(faultOf(200, JSON, history.copy().put("flags", new JsonArray().add(flag))))
                .isPresent();
    }

    @Test
    void rejectsMissingFieldWrongMediaTypeAndUnknownCode() {
        JsonObject incomplete = history.copy();
        incomplete.remove("flags");

        assertThat(faultOf(200, JSON, incomplete)).isPresent();
        assertThat(faultOf(200, "text/plain", history)).isPresent();
        assertThat(faultOf(409, "application/problem+json", new JsonObject().put("code", "new")))
                .contains("no code new");
    }

    private Optional<String> faultOf(int status, String type, JsonObject body) {
        String path = "/v1/cards/" + history.getString("card") + "/history";
        return contract.findViolation("GET", path, status, type, Buffer.buffer(body.encode()));
    }
}
