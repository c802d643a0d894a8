package health.countersign.lab.demonstration;

import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.samples.DemonstrationPatient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Runs the start page's demonstrations in the background. Four run at once, and further runs wait for their turn. */
public final class DemonstrationRunner implements AutoCloseable {
    /** The name of the demonstration that only {@code up --network} has. */
    public static final String COMPETITOR = "competitor";

    private static final int THREADS = 4;
    private static final long STOP_SECONDS = 5;

    private final ExecutorService executor = Executors.newFixedThreadPool(THREADS);
    private final DemonstrationContext context;
    private final Map<String, Demonstration> demonstrations;

    /** Creates a runner whose demonstrations work on the given patient's record. */
    public DemonstrationRunner(Vertx vertx, LocalConsortium local, DemonstrationPatient patient) {
        context = DemonstrationContext.of(vertx, local, patient);
        demonstrations = Map.of(
                "signatures",
                new SignaturesDemonstration(context),
                "claim",
                new FalseClaimDemonstration(context),
                COMPETITOR,
                new CompetitorDemonstration(context),
                "warning",
                new AllergyWarningDemonstration(context),
                "tampering",
                new TamperingDemonstration(context));
    }

    /** Returns whether there is a demonstration of this name that the consortium has the members for. */
    public boolean has(String name) {
        return demonstrations.containsKey(name)
                && (!name.equals(COMPETITOR)
                        || context.local().addresses().services().containsKey(CompetitorDemonstration.RIVAL_OFFICE));
    }

    /**
     * Starts a demonstration, and returns at once.
     *
     * @param name a name for which {@link #has} returns true
     * @param steps receives each step on a background thread, as the JSON that {@code demonstrations.js} displays
     * @return the result as JSON. The future never fails, because an error is reported as an unexpected outcome.
     */
    public Future<JsonObject> start(String name, Consumer<JsonObject> steps) {
        Promise<JsonObject> result = Promise.promise();
        executor.execute(() -> result.complete(run(demonstrations.get(name), steps)));
        return result.future();
    }

    static JsonObject run(Demonstration demonstration, Consumer<JsonObject> steps) {
        long startNanos = System.nanoTime();
        try {
            return demonstration
                    .run(step -> steps.accept(step.toJson()
                            .put(
                                    "millis",
                                    Duration.ofNanos(System.nanoTime() - startNanos)
                                            .toMillis())))
                    .toJson();
        } catch (TimeoutException timeout) {
            return DemonstrationResult.unexpected("A service did not respond within %d seconds. Try again."
                            .formatted(DemonstrationContext.TIMEOUT.toSeconds()))
                    .toJson();
        } catch (Exception failure) { // the outermost layer of this thread, and the page must show every failure
            return DemonstrationResult.unexpected("The demonstration stopped: "
                            + Objects.requireNonNullElse(failure.getMessage(), failure.toString()))
                    .toJson();
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
        try {
            // An interrupted run still reports its result and deletes its temporary files.
            executor.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        context.members().close();
    }
}
