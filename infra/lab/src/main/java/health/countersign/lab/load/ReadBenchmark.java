package health.countersign.lab.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.ScenarioRoleSelector;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Measures the latency of common reads of a hospital's patients, one request at a time. The methods block. */
public final class ReadBenchmark {
    private static final int MAX_PATIENTS = 250;

    /** One in this many patients is used for the warm-up and not for the measurement. */
    private static final int WARM_UP_SHARE = 5;

    private static final List<String> WORK_LISTS =
            List.of("failed-changes", "possible-duplicates", "receivables", "unbilled-visits");

    private final RestClient service;
    private final Console console;

    public ReadBenchmark(ConsortiumClients clients, Console console) {
        this.service = clients.members()
                .of(new ScenarioRoleSelector(clients.consortium().document())
                        .medical()
                        .get(0));
        this.console = console;
    }

    /** Prints the latency of each kind of read. The run fails as soon as one request fails. */
    public void run() {
        JsonNode stored = get("/fhir/Patient?_count=" + MAX_PATIENTS);
        List<JsonNode> patients = stored.path("entry")
                .valueStream()
                .map(entry -> entry.path("resource"))
                .filter(ReadBenchmark::isSearchable)
                .toList();
        if (patients.isEmpty()) {
            throw CommandFailure.no(
                    "found no patient with a name, a birth date and an identifier; import some with --import");
        }
        console.line("reads of %,d of %,d patients, in ms"
                .formatted(patients.size(), stored.path("total").asLong()));
        // The chart comes first, so that no other read has loaded it into a cache.
        measure("first view of a chart", patients, this::viewChart);
        measure("search by name", patients, patient -> search("name:text", patient.at("/name/0/family")));
        measure("search by identifier", patients, patient -> search("identifier", patient.at("/identifier/0/value")));
        measure("search by birth date", patients, patient -> search("birthdate", patient.path("birthDate")));
        measure("$match", patients, this::match);
        measure("$summary", patients, patient -> requireSuccess(service.get(path(patient) + "/$summary")));
        WORK_LISTS.forEach(list -> measure(list, patients, any -> requireSuccess(service.get("/v1/" + list))));
    }

    private static boolean isSearchable(JsonNode patient) {
        return patient.at("/name/0/family").isTextual()
                && patient.at("/identifier/0/value").isTextual()
                && patient.has("birthDate");
    }

    private void measure(String name, List<JsonNode> patients, Consumer<JsonNode> read) {
        int warmUp = patients.size() / WARM_UP_SHARE;
        patients.subList(0, warmUp).forEach(read);
        LatencyHistogram latencies = new LatencyHistogram();
        for (JsonNode patient : patients.subList(warmUp, patients.size())) {
            long start = System.nanoTime();
            read.accept(patient);
            latencies.add(System.nanoTime() - start);
        }
        console.line(
                "%-22s p50 %,7.1f   p99 %,7.1f".formatted(name, latencies.percentile(50), latencies.percentile(99)));
    }

    /** Sends the requests with which the record page opens a patient's chart. */
    private void viewChart(JsonNode patient) {
        String change = get(path(patient)).at("/meta/versionId").asText();
        String card = get("/v1/proposals/" + change).path("card").asText();
        requireSuccess(service.get("/v1/cards/" + card));
    }

    private void search(String parameter, JsonNode value) {
        requireSuccess(service.get("/fhir/Patient?_count=20&_revinclude=Patient:link&%s=%s"
                .formatted(parameter, URLEncoder.encode(value.asText(), UTF_8))));
    }

    private void match(JsonNode patient) {
        ObjectNode parameters = JsonNodeFactory.instance.objectNode().put("resourceType", "Parameters");
        ObjectNode wanted = patient.<ObjectNode>deepCopy()
                .retain("resourceType", "name", "birthDate", "gender", "address", "telecom");
        parameters.putArray("parameter").addObject().put("name", "resource").set("resource", wanted);
        requireSuccess(service.post(
                "/fhir/Patient/$match",
                Buffer.buffer(FhirJsonCodec.bytes(parameters)),
                Map.of("content-type", "application/fhir+json")));
    }

    private static String path(JsonNode patient) {
        return "/fhir/Patient/" + patient.path("id").asText();
    }

    private JsonNode get(String path) {
        return FhirJsonCodec.read(requireSuccess(service.get(path)).body().getBytes());
    }

    private static Response requireSuccess(Future<Response> request) {
        Response response = request.await();
        if (!response.isSuccess()) {
            throw CommandFailure.no(
                    "a read failed; the service responded with %d. %s".formatted(response.status(), response.body()));
        }
        return response;
    }
}
