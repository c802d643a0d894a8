package health.countersign.lab.load;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.ScenarioRoleSelector;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * An open-loop load test. Changes are sent on schedule, whether or not earlier ones have completed, and latency is
 * measured from the scheduled time. Results are observed through HTTP and WebSocket. The methods block.
 */
public final class LoadRun {
    private static final long TIMEOUT_SECONDS = 180;
    private static final int OPEN_CONCURRENCY = 20;
    private static final long SEED = 20_260_101;
    private static final double STEP = 1.25;

    private final ConsortiumClients clients;
    private final ConsortiumDocument document;
    private final Console console;
    private final LoadSettings settings;
    private final MeasuredProcesses processes;
    private final LoadClient loadClient;
    private List<LoadTestCard> cards = List.of();

    /**
     * Creates a load test against a running consortium.
     *
     * @param document the consortium document in force
     * @param processes the processes whose CPU time is reported
     */
    public LoadRun(
            ConsortiumClients clients,
            ConsortiumDocument document,
            Console console,
            LoadSettings settings,
            MeasuredProcesses processes) {
        this.clients = clients;
        this.document = document;
        this.console = console;
        this.settings = settings;
        this.processes = processes;
        this.loadClient = new LoadClient(clients, settings.bytes());
    }

    /** Creates the cards and sends the warm-up changes. */
    public void warmUp() throws Exception {
        openCards();
        console.note("created %d cards".formatted(cards.size()));
        send("warm-up", settings.warmUp(), settings.rate());
    }

    /** Runs one measurement at the configured send rate. */
    public LoadResult measure() throws Exception {
        return measure(settings.rate());
    }

    /**
     * Finds the highest send rate at which all changes are committed and the backlog does not grow. The first run uses
     * the configured rate, and each further run raises the rate by 25%.
     *
     * @return the result at the highest such rate; empty if even the first rate was too high
     */
    public Optional<LoadResult> findHighestRate() throws Exception {
        Optional<LoadResult> sustained = Optional.empty();
        for (double rate = settings.rate(); ; rate *= STEP) {
            LoadResult result = measure(rate);
            console.note(("offered %.0f changes/s: %s; %.0f changes/s confirmed;"
                            + " latency from submission to notification: %s")
                    .formatted(
                            rate,
                            result.measured().verdict(),
                            result.measured().confirmedRate(),
                            result.measured().delivered()));
            if (!result.isSustained()) {
                return sustained;
            }
            sustained = Optional.of(result);
        }
    }

    private LoadResult measure(double rate) throws Exception {
        LedgerUsageMeter ledger = await(
                LedgerUsageMeter.start(clients.ledger(), clients.consortium().lanes()), TIMEOUT_SECONDS);
        Supplier<ProcessCosts> costs = ProcessCosts.measure(processes);
        WakeupAndKafkaCounters resourceCounters = new WakeupAndKafkaCounters();
        LoadStatisticsCollector measured = send("load", settings.changes(), rate);
        int organizations = document.organizations().size();
        return new LoadResult(
                measured,
                costs.get(),
                SignatureCpuTimePerChange.measure(averageParties(), organizations),
                resourceCounters.sinceStart(),
                await(ledger.usage(), TIMEOUT_SECONDS),
                organizations);
    }

    /** Returns the average number of parties per card. */
    private double averageParties() {
        return document.partners().values().stream()
                .mapToInt(partners -> partners.size() + 1)
                .average()
                .orElse(document.organizations().size());
    }

    private LoadStatisticsCollector send(String task, int changes, double rate) throws Exception {
        IntSupplier chosen = settings.distribution().sampler(cards.size(), SEED);
        return await(
                new OpenLoopLoadGenerator(clients.vertx(), changes, rate, console.progress(task, changes))
                        .run(() -> loadClient.send(cards.get(chosen.getAsInt()))),
                TIMEOUT_SECONDS + (long) (changes / rate));
    }

    private static <T> T await(Future<T> future, long seconds) throws Exception {
        try {
            return future.await(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw new CommandFailure(
                    ExitCode.NO,
                    ("some changes were not confirmed within %d s:"
                                    + " check that all services are running, or lower --rate")
                            .formatted(seconds),
                    late);
        }
    }

    private void openCards() throws Exception {
        ScenarioRoleSelector roleAssignment =
                new ScenarioRoleSelector(clients.consortium().document());
        List<LoadTestCard> opened = new ArrayList<>();
        for (int begin = 0; begin < settings.cards(); begin += OPEN_CONCURRENCY) {
            List<Future<LoadTestCard>> opening = new ArrayList<>();
            for (int n = begin; n < Math.min(begin + OPEN_CONCURRENCY, settings.cards()); n++) {
                opening.add(loadClient.open(roleAssignment
                        .medical()
                        .get(n % roleAssignment.medical().size())));
            }
            opened.addAll(await(Future.all(opening).map(all -> all.<LoadTestCard>list()), TIMEOUT_SECONDS));
        }
        cards = List.copyOf(opened);
    }
}
