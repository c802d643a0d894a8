package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests two hospitals that register the same patient concurrently over HTTP. */
class JoinedCardsIT extends SharedConsortiumTestBase {
    private static final List<String> HOSPITALS = List.of("hospital-a", "hospital-b");
    private static final String MRN = UUID.randomUUID().toString();

    private static Future<HttpResponse<Buffer>> post(String organization, JsonObject resource) {
        return consortium.post(organization, "/fhir/" + resource.getString("resourceType"), resource);
    }

    private static JsonObject person() {
        return json("{resourceType: 'Patient', identifier: [?], birthDate: '1981-05-06'}", identifier());
    }

    private static JsonObject identifier() {
        return new JsonObject().put("system", "http://example.org/mrn").put("value", MRN);
    }

    private static JsonObject condition() {
        return json("{resourceType: 'Condition', code: {text: 'Asthma'}, subject: {identifier: ?}}", identifier());
    }

    @Test
    void theirTwoCardsAreReadAsOneAndNoResultIsRefused() throws Exception {
        List<Future<HttpResponse<Buffer>>> registered =
                HOSPITALS.stream().map(hospital -> post(hospital, person())).toList();
        for (Future<HttpResponse<Buffer>> response : registered) {
            expect(201, await(response));
        }

        for (String hospital : HOSPITALS) {
            expect(201, await(post(hospital, condition())));
        }

        for (int i = 0; i < HOSPITALS.size(); i++) {
            String id = await(registered.get(i)).bodyAsJsonObject().getString("id");
            String hospital = HOSPITALS.get(i);
            until(() -> read(hospital, "/fhir/Condition?patient=" + id).getInteger("total") == 2);
            assertThat(read(hospital, "/v1/cards?identifier=" + MRN).getJsonArray("cards"))
                    .hasSize(2);
        }
    }
}
