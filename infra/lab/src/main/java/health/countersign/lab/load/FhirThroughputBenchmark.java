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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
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
    private static final int OPEN_CONCURRENCY = 20;
    private static final int READERS = 8;
    private static final int READS = 4_000;
    private static final int SEARCHES = 400;
    private static final int WHOLE_CARDS = 100;
    private static final int LONG_CARD = 5_000;
    private static final int ORDINARY_CARD = 400;
    private static final int PAGE = 100;
    private static final int BUNDLE_SIZE = 200;
    private static final Duration OVERDUE_AFTER = Duration.ofSeconds(5);

    private final ConsortiumClients clients;
    private final Console console;
    private final LoadSettings settings;
    private final LoadClient loadClient;
    private final RestClient service;
    private final List<LoadTestCard> cards = new CopyOnWriteArrayList<>();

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
        IntSupplier chosen = openCards();
        Supplier<Future<?>> change = () -> loadClient.sendUntilAccepted(cards.get(chosen.getAsInt()));
        Supplier<Future<?>> create = () -> create(cards.get(chosen.getAsInt()));
        loop(concurrency, settings.warmUp(), change);
        loop(concurrency, settings.warmUp(), create);
        console.note("warm-up finished");
        Supplier<ProcessCosts> costs = ProcessCosts.measure(processes);
        int perRound = Math.max(1, settings.changes() / ROUNDS);
        RunResult changes = loop(concurrency, perRound, change);
        RunResult creates = loop(concurrency, perRound, create);
        for (int round = 1; round < ROUNDS; round++) {
            changes = changes.plus(loop(concurrency, perRound, change));
            creates = creates.plus(loop(concurrency, perRound, create));
        }
        printResult("plain changes", concurrency, changes);
        printResult("creates", concurrency, creates);
        console.line("                     %.0f %% of the rate of plain changes"
                .formatted(100 * creates.rate() / changes.rate()));
        costs.get().lines(changes.requests() + creates.requests(), "change").forEach(console::line);
        measureReads();
    }

    /**
     * Measures only creates, for a fixed time, and reports their number every second. The clients retry while the
     * service is unavailable, so the reports show how it recovers from a restart.
     *
     * @param warmUp the time before the measurement, in which creates and plain changes alternate
     */
    public void runTimed(int concurrency, Duration warmUp, Duration duration, MeasuredProcesses processes) {
        IntSupplier chosen = openCards();
        Supplier<Future<?>> change = () -> loadClient.sendUntilAccepted(cards.get(chosen.getAsInt()));
        Supplier<Future<?>> create = () -> createWithRetries(cards.get(chosen.getAsInt()));
        AtomicInteger sent = new AtomicInteger();
        loop(concurrency, warmUp, () -> sent.getAndIncrement() % 2 == 0 ? create.get() : change.get());
        console.note("warm-up finished");
        Supplier<ProcessCosts> costs = ProcessCosts.measure(processes);
        AtomicInteger created = new AtomicInteger();
        long reporter = clients.vertx()
                .setPeriodic(1_000, id -> console.note("creates at %s so far: %,d".formatted(author(), created.get())));
        long overdue = clients.vertx()
                .setTimer(
                        duration.plus(OVERDUE_AFTER).toMillis(),
                        id -> console.note("the time is up, but %s has not completed the last requests; waiting"
                                .formatted(author())));
        RunResult creates;
        try {
            creates = loop(concurrency, duration, () -> create.get().onSuccess(response -> created.incrementAndGet()));
        } finally {
            clients.vertx().cancelTimer(reporter);
            clients.vertx().cancelTimer(overdue);
        }
        printResult("creates", concurrency, creates);
        console.line("%-24s %,d in %.1f s".formatted("created", creates.requests(), creates.seconds()));
        costs.get().lines(creates.requests(), "change").forEach(console::line);
    }

    /** Creates the cards, and returns a supplier of the index of the next card to change. */
    private IntSupplier openCards() {
        loop(OPEN_CONCURRENCY, settings.cards(), () -> loadClient.open(author()).map(cards::add));
        console.note("created %d cards".formatted(cards.size()));
        return settings.distribution().sampler(cards.size(), SEED);
    }

    private Future<Response> createWithRetries(LoadTestCard card) {
        return AcceptedChange.requireSuccess(clients.retrying().send(() -> postObservation(card)));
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

    private RunResult loop(int concurrency, Duration duration, Supplier<Future<?>> send) {
        return new ClosedLoopLoadGenerator(clients.vertx(), concurrency, duration, send)
                .run()
                .await();
    }

    private void printResult(String label, int concurrency, RunResult runResult) {
        console.line("%-24s %,.0f/s with %d clients, %s"
                .formatted(label, runResult.rate(), concurrency, runResult.latencies()));
    }

    private Future<Response> create(LoadTestCard card) {
        return AcceptedChange.requireSuccess(postObservation(card));
    }

    private Future<Response> postObservation(LoadTestCard card) {
        Buffer body = Buffer.buffer(PaddedObservationFactory.observation(card.patient(), settings.bytes()));
        return service.post("/fhir/Observation", body, Optional.empty());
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
