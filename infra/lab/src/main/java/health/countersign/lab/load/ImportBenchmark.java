package health.countersign.lab.load;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ProgressReporter;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.client.Retry;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.ScenarioRoleSelector;
import health.countersign.lab.load.ClosedLoopLoadGenerator.RunResult;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Measures how fast whole patients are imported through {@code POST /fhir}: by a hospital alone or, if the workload
 * includes claims, together with a billing office and an insurer. The methods block.
 */
public final class ImportBenchmark {
    private static final Duration BUNDLE_TIMEOUT = Duration.ofMinutes(5);

    /** The statuses of a write that is pending, or that the service could not accept or finish yet. */
    private static final List<String> TRANSIENT = List.of("202", "503", "504");

    private final ConsortiumClients clients;
    private final RestClient service;
    private final Console console;
    private final int concurrency;

    /**
     * Creates a benchmark.
     *
     * @param concurrency the number of clients, each of which sends one patient at a time
     */
    public ImportBenchmark(ConsortiumClients clients, Console console, int concurrency) {
        this.clients = clients;
        this.service = clients.members()
                .of(new ScenarioRoleSelector(clients.consortium().document())
                        .medical()
                        .get(0));
        this.console = console;
        this.concurrency = concurrency;
    }

    /**
     * Imports patients and prints the results. The run fails as soon as one resource is not committed.
     *
     * @param settings the minimum numbers of resources for the warm-up and for the measurement
     */
    public void run(ImportWorkload workload, LoadSettings settings, MeasuredProcesses processes) {
        List<PatientBundleTemplate> warmUp = workload.take(settings.warmUp());
        if (!warmUp.isEmpty()) {
            sendAll(workload, warmUp);
            console.line("warm-up              %,d resources".formatted(resources(warmUp)));
        }
        List<PatientBundleTemplate> patients = workload.take(settings.changes());
        Supplier<ProcessCosts> costs = ProcessCosts.measure(processes);
        RunResult result = sendAll(workload, patients);
        int resources = resources(patients);
        console.line("imported             %,d resources of %,d patients in %.1f s: %,.0f resources/s with %d clients"
                .formatted(resources, patients.size(), result.seconds(), resources / result.seconds(), concurrency));
        if (workload.includesClaims()) {
            int claims =
                    patients.stream().mapToInt(PatientBundleTemplate::claims).sum();
            console.line("claims               %,d of these resources".formatted(claims));
        }
        console.line("time per patient     " + result.latencies());
        costs.get().lines(resources, "resource").forEach(console::line);
    }

    private static int resources(List<PatientBundleTemplate> patients) {
        return patients.stream().mapToInt(PatientBundleTemplate::resources).sum();
    }

    private RunResult sendAll(ImportWorkload workload, List<PatientBundleTemplate> patients) {
        if (!workload.includesClaims()) {
            return sendEach(patients, patient -> send(patient.newCopy()));
        }
        try (ProgressReporter progress = console.progress("resources", resources(patients));
                ClaimImportClient client = new ClaimImportClient(clients, BUNDLE_TIMEOUT, progress, console.stalls())) {
            return sendEach(patients, client::importCopy);
        }
    }

    private RunResult sendEach(
            List<PatientBundleTemplate> patients, Function<PatientBundleTemplate, Future<?>> sender) {
        Iterator<PatientBundleTemplate> remaining = patients.iterator();
        return new ClosedLoopLoadGenerator(
                        clients.vertx(), concurrency, patients.size(), () -> sender.apply(remaining.next()))
                .run()
                .await();
    }

    /** Sends a Bundle again until none of its entries is pending. */
    private Future<Response> send(Buffer bundle) {
        Map<String, String> headers = Map.of(
                "content-type", "application/fhir+json",
                "prefer", "return=minimal",
                "idempotency-key", UUID.randomUUID().toString());
        return new Retry(clients.vertx(), BUNDLE_TIMEOUT)
                .send(() -> service.post("/fhir", bundle, headers), ImportBenchmark::pause)
                .map(ImportBenchmark::requireCommitted);
    }

    private static Response requireCommitted(Response response) {
        Optional<String> failed = statuses(response).stream()
                .filter(status -> !status.startsWith("200") && !status.startsWith("201"))
                .findFirst();
        if (failed.isPresent()) {
            String reason = FhirJsonCodec.tryRead(response.body().getBytes())
                    .map(body -> body.findPath("diagnostics").asText())
                    .orElse("");
            throw CommandFailure.no(
                    "a patient was not imported; the service responded with %s. %s".formatted(failed.get(), reason));
        }
        return response;
    }

    private static Optional<Duration> pause(Response response) {
        return statuses(response).stream().anyMatch(status -> TRANSIENT.stream().anyMatch(status::startsWith))
                ? Optional.of(Duration.ZERO)
                : Optional.empty();
    }

    /** Returns the status of each entry, or the status of the response if it has no entries. */
    private static List<String> statuses(Response response) {
        JsonArray entries = response.isSuccess() ? response.json().getJsonArray("entry") : null;
        return entries == null
                ? List.of(String.valueOf(response.status()))
                : entries.stream()
                        .map(entry ->
                                ((JsonObject) entry).getJsonObject("response").getString("status"))
                        .toList();
    }
}
