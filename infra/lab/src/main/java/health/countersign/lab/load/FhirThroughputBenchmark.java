package health.countersign.lab.load;

import health.countersign.app.console.Console;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.ScenarioRoleSelector;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.load.ClosedLoopLoadGenerator.RunResult;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Measures the throughput of the FHIR API. Each client waits for a response before it sends its next request. As a
 * baseline, the benchmark also sends changes of the same size to the non-FHIR endpoint {@code /v1/cards}. The methods
 * block.
 */
public final class FhirThroughputBenchmark {
    private static final long SEED = 20_260_102;
    private static final int ROUNDS = 2;
    private static final int READERS = 8;
    private static final int READS = 4_000;
    private static final int SEARCHES = 400;
    private static final int WHOLE_CARDS = 100;
    private static final int LONG_CARD = 5_000;
    private static final int ORDINARY_CARD = 400;
    private static final int PAGE = 100;
    private static final int BUNDLE_SIZE = 200;

    private final ConsortiumClients clients;
    private final Console console;
    private final LoadSettings settings;
    private final LoadClient loadClient;
    private final RestClient service;
    private final List<LoadTestCard> cards = new ArrayList<>();

    public FhirThroughputBenchmark(ConsortiumClients clients, Console console, LoadSettings settings) {
        this.clients = clients;
        this.console = console;
        this.settings = settings;
        this.loadClient = new LoadClient(clients, settings.bytes());
        this.service = clients.members().of(author());
    }

    private OrganizationId author() {
        return new ScenarioRoleSelector(clients.consortium().document())
                .medical()
                .get(0);
    }

    /** Runs the measurements and prints the results. */
    public void run(int concurrency, MeasuredProcesses processes) {
        for (int i = 0; i < settings.cards(); i++) {
            cards.add(loadClient.open(author()).await());
        }
        console.note("created %d cards".formatted(cards.size()));
        IntSupplier chosen = settings.distribution().sampler(cards.size(), SEED);
        Supplier<Future<?>> change = () -> loadClient.sendUntilAccepted(cards.get(chosen.getAsInt()));
        Supplier<Future<?>> create = () -> create(cards.get(chosen.getAsInt()));
        loop(concurrency, settings.warmUp(), change);
        loop(concurrency, settings.warmUp(), create);
        console.note("warm-up finished");
        Supplier<ProcessCosts> costs = ProcessCosts.measure(processes);
        RunResult changes = loop(concurrency, settings.changes() / ROUNDS, change);
        RunResult creates = loop(concurrency, settings.changes() / ROUNDS, create);
        for (int round = 1; round < ROUNDS; round++) {
            changes = changes.plus(loop(concurrency, settings.changes() / ROUNDS, change));
            creates = creates.plus(loop(concurrency, settings.changes() / ROUNDS, create));
        }
        printResult("plain changes", concurrency, changes);
        printResult("creates", concurrency, creates);
        console.line("                     %.0f %% of the rate of plain changes"
                .formatted(100 * creates.rate() / changes.rate()));
        costs.get().lines(changes.requests() + creates.requests(), "change").forEach(console::line);
        measureReads();
    }

    private void measureReads() {
        LoadTestCard large = cards.get(0);
        List<String> ids = addObservations(large, LONG_CARD);
        console.note("added %,d Observations to one card".formatted(ids.size()));
        int[] next = {0};
        printResult(
                "reads by id",
                READERS,
                loop(READERS, READS, () -> get("/Observation/" + ids.get(next[0]++ % ids.size()))));
        String search = "/Observation?patient=%s&_count=%d".formatted(large.patient(), PAGE);
        printResult("searches, 100 of 5,000", READERS, loop(READERS, SEARCHES, () -> get(search)));
        LoadTestCard ordinary = cards.get(cards.size() - 1);
        addObservations(ordinary, ORDINARY_CARD);
        String everything = "/Patient/%s/$everything?_count=%d".formatted(ordinary.patient(), ORDINARY_CARD);
        printResult("$everything, 400 entries", READERS, loop(READERS, WHOLE_CARDS, () -> get(everything)));
    }

    private RunResult loop(int concurrency, int total, Supplier<Future<?>> send) {
        return new ClosedLoopLoadGenerator(clients.vertx(), concurrency, total, send)
                .run()
                .await();
    }

    private void printResult(String label, int concurrency, RunResult runResult) {
        console.line("%-24s %,.0f/s with %d clients, %s"
                .formatted(label, runResult.rate(), concurrency, runResult.latencies()));
    }

    private Future<Response> create(LoadTestCard card) {
        Buffer body = Buffer.buffer(PaddedObservationFactory.observation(card.patient(), settings.bytes()));
        return AcceptedChange.requireSuccess(service.post("/fhir/Observation", body, Optional.empty()));
    }

    private Future<Response> get(String path) {
        return AcceptedChange.requireSuccess(service.get("/fhir" + path));
    }

    /** Adds at least {@code count} Observations to a card in batch Bundles and returns their ids. */
    private List<String> addObservations(LoadTestCard card, int count) {
        List<String> ids = new ArrayList<>();
        while (ids.size() < count) {
            JsonArray entries = new JsonArray(IntStream.range(0, BUNDLE_SIZE)
                    .mapToObj(i -> new JsonObject()
                            .put("resource", observation(card))
                            .put(
                                    "request",
                                    new JsonObject().put("method", "POST").put("url", "Observation")))
                    .toList());
            Buffer bundle = new JsonObject()
                    .put("resourceType", "Bundle")
                    .put("type", "batch")
                    .put("entry", entries)
                    .toBuffer();
            JsonArray responses = AcceptedChange.requireSuccess(service.post("/fhir", bundle, Optional.empty()))
                    .await()
                    .json()
                    .getJsonArray("entry");
            responses.forEach(response ->
                    ids.add(((JsonObject) response).getJsonObject("resource").getString("id")));
        }
        return ids;
    }

    private JsonObject observation(LoadTestCard card) {
        return new JsonObject(Buffer.buffer(PaddedObservationFactory.observation(card.patient(), settings.bytes())));
    }
}
