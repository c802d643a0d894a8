package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests that a sender can look up the outcome of a submission by any of the identifiers that the sender knows. */
class TraceIT extends MemberApiTestBase {
    private static final String SYSTEM = "http://hospital-a.example/lab";

    @Test
    void tracesCommittedEntryByEachIdentifier() throws Exception {
        String card = open(patient);
        String businessId = "R 2026/117 ü" + patient;
        JsonObject observation = withIdentifier(observation(UUID.randomUUID().toString(), patient), businessId);
        String change = submit("hospital-a", changes(card), observation).getString("change");
        JsonObject report = proposal("hospital-a", change);
        assertThat(report.getString("state")).isEqualTo("committed");
        String id = observation.getString("id");

        for (String name : List.of(
                businessId,
                SYSTEM + "|" + businessId,
                id,
                "Observation/" + id,
                change,
                report.getJsonObject("receipt").getString("transaction"))) {
            JsonObject found = only(trace("hospital-a", name), change);

            assertThat(found.getString("state")).as(name).isEqualTo("committed");
            assertThat(found.getJsonArray("approvals"))
                    .isNotEmpty()
                    .allSatisfy(approval ->
                            assertThat(time((JsonObject) approval)).isBetween(time(found), System.currentTimeMillis()));
            assertThat(found.getJsonArray("sealedBy")).isNotEmpty();
            assertThat(time(found.getJsonObject("receipt"))).isBetween(time(found), System.currentTimeMillis());
        }
        assertThat(auditedReads("hospital-a", card)).contains("trace");
    }

    @Test
    void authorAndReviewerTraceRefusedChangeByIdentifier() throws Exception {
        String card = open(patient);
        String businessId = "refused-" + patient;
        JsonObject stray = withIdentifier(observation(UUID.randomUUID().toString(), "somebody-else"), businessId);
        String change = submit("hospital-a", changes(card), stray).getString("change");

        for (String organization : List.of("hospital-a", "hospital-b")) {
            eventually(() -> {
                JsonObject found = only(trace(organization, businessId), change);
                assertThat(found.getString("state")).isEqualTo("rejected");
                assertThat(found.getJsonArray("refusals"))
                        .isNotEmpty()
                        .allSatisfy(refusal ->
                                assertThat(time((JsonObject) refusal)).isGreaterThan(0));
            });
        }
        // An organization that cannot read the section cannot find the change by its content.
        assertThat(trace("insurer", businessId).getJsonArray("changes")).isEmpty();
    }

    @Test
    void unknownIdentifierFindsNothingAndIsAudited() throws Exception {
        String businessId = "unknown-" + UUID.randomUUID();

        assertThat(trace("clinic", businessId))
                .isEqualTo(new JsonObject().put("changes", new JsonArray()).put("complete", true));

        assertThat(auditedReads("clinic", "00000000-0000-0000-0000-000000000000"))
                .contains("trace " + businessId);
        expect(403, await(consortium.get("clinic", "insurer", "/v1/trace/" + businessId)));
        expect(400, get("clinic", "/v1/trace/%20"));
    }

    private static JsonObject withIdentifier(JsonObject resource, String businessId) {
        JsonObject identifier = new JsonObject().put("system", SYSTEM).put("value", businessId);
        return resource.put("identifier", new JsonArray().add(identifier));
    }

    private static JsonObject trace(String organization, String name) throws Exception {
        String text = URLEncoder.encode(name, UTF_8).replace("+", "%20");
        return expect(200, get(organization, "/v1/trace/" + text)).bodyAsJsonObject();
    }

    private static JsonObject only(JsonObject traced, String change) {
        JsonArray changes = traced.getJsonArray("changes");
        assertThat(changes).as(traced.encodePrettily()).hasSize(1);
        assertThat(changes.getJsonObject(0).getString("change")).isEqualTo(change);
        return changes.getJsonObject(0);
    }

    private static long time(JsonObject step) {
        return step.getLong("at", 0L);
    }
}
