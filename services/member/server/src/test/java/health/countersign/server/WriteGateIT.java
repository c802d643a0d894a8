package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.consortium.amendment.AmendmentBuilder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the HTTP APIs of a consortium that an earlier release founded without protocol features. */
class WriteGateIT extends MemberApiTestBase {
    private static final String OWN = "hospital-a";

    @Override
    EmbeddedConsortium found() throws Exception {
        return EmbeddedConsortium.withoutFeatures(directory);
    }

    @Test
    void servesReadsButRefusesWritesUntilTheAmendment() throws Exception {
        String card = "/v1/cards/" + UUID.randomUUID();
        JsonObject search = json("{request: {method: 'GET', url: 'Patient?family=Nobody'}}");

        expect(200, get(OWN, "/v1/cards"));
        expect(200, post(OWN, "/fhir", bundle("batch", search)));
        List.of(
                        post(OWN, "/v1/cards", change(patient(patient))),
                        post(OWN, card + "/changes", change(observation("o1", patient))),
                        post(OWN, card + "/parties", json("{parties: ['clinic'], history: false, reason: 'moves'}")),
                        post(OWN, card + "/erasures", json("{section: 'medical'}")),
                        post(OWN, card + "/emergency", json("{reason: 'unconscious after a fall'}")),
                        post(OWN, "/fhir/Patient", patient(patient)),
                        post(OWN, "/fhir", bundle("batch", search, entry(patient(patient)))),
                        post(OWN, "/fhir/Claim/$submit", bundle("collection")),
                        post(OWN, "/fhir/Binary", json("{resourceType: 'Binary', contentType: 'a/b', data: 'AA=='}")),
                        await(request("insurer", HttpMethod.PUT, "/v1/checks/" + UUID.randomUUID())
                                .sendJsonObject(new JsonObject())))
                .forEach(WriteGateIT::assertRefused);

        amend(AmendmentBuilder::enableSupportedFeatures);

        commit(OWN, open(patient), observation("o1", patient));
    }

    private static void assertRefused(HttpResponse<Buffer> response) {
        assertThat(expect(503, response).bodyAsString())
                .contains("amendment-missing", "countersign consortium amend")
                .doesNotContain("\"retryable\":true");
    }
}
