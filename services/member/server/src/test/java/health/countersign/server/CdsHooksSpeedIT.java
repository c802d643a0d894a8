package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.auth.CdsClientFixture;
import health.countersign.processes.LongRunning;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Measures and prints the latency of the CDS hooks and of a chart's first view, with 32 callers that each send one
 * request after another. The kinds of read take turns, so that a change in the machine's speed affects all of them.
 */
@LongRunning
class CdsHooksSpeedIT extends MemberApiTestBase {
    private static final String SERVICE = "clinic";
    private static final String CHART = "first view of a chart";
    private static final int CALLERS = 32;
    private static final int PATIENTS = 16;
    private static final int ENTRIES = 200;
    private static final int CALLS_PER_TURN = 128;
    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = Integer.getInteger("cds.rounds", 5);

    private final List<JsonObject> patients = new ArrayList<>();
    private CdsClientFixture ehr;

    @Test
    void measuresHooksAgainstTheFirstViewOfAChart() throws Exception {
        ehr = new CdsClientFixture(directory);
        consortium.cdsHooks = ehr.settings(Map.of());
        restart(SERVICE);
        IntStream.range(0, PATIENTS).forEach(number -> patients.add(register(number)));
        Map<String, List<Long>> nanos = new LinkedHashMap<>();
        ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
        try {
            for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                for (String kind : List.of(CHART, "patient-view", "order-select", "order-sign")) {
                    List<Long> turn = measure(callers, kind);
                    nanos.computeIfAbsent(kind, any -> new ArrayList<>()).addAll(round < 0 ? List.of() : turn);
                }
            }
        } finally {
            callers.shutdownNow();
        }
        double chart = percentile(nanos.get(CHART), 95);
        nanos.forEach((kind, all) -> System.out.printf(
                "%-22s p50 %,5.0f ms   p95 %,5.0f ms   %.2f times the chart's p95%n",
                kind, percentile(all, 50), percentile(all, 95), percentile(all, 95) / chart));
    }

    private static double percentile(List<Long> nanos, int percent) {
        return nanos.stream().sorted().toList().get(nanos.size() * percent / 100) / 1e6;
    }

    /** Signs all JWTs first, because the EHR would do that on its own processors. */
    private List<Long> measure(ExecutorService callers, String kind) throws Exception {
        List<Callable<Long>> calls = new ArrayList<>();
        for (int number = 0; number < CALLS_PER_TURN; number++) {
            JsonObject person = patients.get(number % PATIENTS);
            Runnable call = kind.equals(CHART) ? () -> viewChart(person) : prepareHook(kind, person);
            calls.add(() -> {
                long start = System.nanoTime();
                call.run();
                return System.nanoTime() - start;
            });
        }
        List<Long> nanos = new ArrayList<>();
        for (Future<Long> call : callers.invokeAll(calls)) {
            nanos.add(call.get());
        }
        return nanos;
    }

    /** Sends the requests with which the record page opens a chart. */
    private static void viewChart(JsonObject person) {
        String change = fetch("/fhir/Patient/" + person.getString("id"))
                .bodyAsJsonObject()
                .getJsonObject("meta")
                .getString("versionId");
        fetch("/v1/cards/" + fetch("/v1/proposals/" + change).bodyAsJsonObject().getString("card"));
    }

    /** The client checks responses under {@code /v1/} against the OpenAPI document. The extra slash skips that cost. */
    private static HttpResponse<Buffer> fetch(String path) {
        return expect(200, get(SERVICE, "/" + path));
    }

    private Runnable prepareHook(String hook, JsonObject person) {
        String path = "/cds-services/" + hook;
        String jwt = ehr.jwt(path);
        JsonObject request = json("""
                {hook: ?, hookInstance: ?, prefetch: {patient: ?}, context: {userId: 'Practitioner/1', patientId: ?,
                 selections: ['MedicationRequest/1'], draftOrders: {resourceType: 'Bundle', entry: [
                  {resource: {resourceType: 'MedicationRequest', id: '1', status: 'draft', intent: 'order',
                   medicationCodeableConcept: {text: 'Amoxicillin 500 MG Oral Capsule'}}},
                  {resource: {resourceType: 'ServiceRequest', id: '2', status: 'draft', intent: 'order',
                   code: {coding: [{system: 'http://loinc.org', code: '7000-5'}]}}}]}}}
                """, hook, UUID.randomUUID().toString(), person, person.getString("id"));
        return () -> assertThat(await(consortium
                                .anonymous(SERVICE, HttpMethod.POST, path)
                                .bearerTokenAuthentication(jwt)
                                .sendJsonObject(request))
                        .bodyAsString())
                .contains("Penicillin");
    }

    /** Registers a patient with a penicillin allergy and a history at another organization. */
    private static JsonObject register(int number) {
        String id = UUID.randomUUID().toString();
        JsonObject person = patient(id)
                .put("birthDate", (1940 + number) + "-02-03")
                .put("identifier", JsonArray.of(JsonObject.of("system", "urn:mrn", "value", id)));
        String card = committed("hospital-a", submit("hospital-a", "/v1/cards", person))
                .getString("card");
        JsonObject allergy = json(
                "{resourceType: 'AllergyIntolerance', id: 'a', code: {text: 'Penicillin'}, patient: ?}",
                reference("Patient/" + id));
        JsonObject[] entries = IntStream.range(0, ENTRIES)
                .mapToObj(index -> index == 0 ? allergy : RecordSpeedIT.entry(index, ENTRIES, id))
                .toArray(JsonObject[]::new);
        String change = post("hospital-a", changes(card), change(entries))
                .bodyAsJsonObject()
                .getString("change");
        until(() -> "committed".equals(proposal(SERVICE, change).getString("state")));
        return person;
    }
}
