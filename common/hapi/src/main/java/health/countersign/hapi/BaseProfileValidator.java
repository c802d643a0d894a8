package health.countersign.hapi;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.fhir.FhirDecimals;
import health.countersign.fhir.StructureValidator;
import health.countersign.fhir.ValidationIssue;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Validates resources against the FHIR R4 base definitions with HAPI FHIR: structure, invariants, and codes of the
 * bundled code systems. It runs on its own threads and never uses the network. A profile or code system that is not
 * bundled produces a warning.
 */
public final class BaseProfileValidator {
    private static final JsonMapper JSON = FhirDecimals.exactMapper(new JsonFactory())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private final Vertx vertx;
    private final WorkerPool threads;

    private BaseProfileValidator(Vertx vertx, WorkerPool threads) {
        this.vertx = vertx;
        this.threads = threads;
    }

    /**
     * Starts a validator. The FHIR definitions are loaded once per JVM and never released. Loading them takes 18
     * seconds of CPU time, 200 MB of heap and 90 MB off-heap. Validating one resource takes 60 ms of CPU time at first,
     * and 30 ms once a few thousand resources have been validated.
     *
     * @param threads the number of resources that are validated concurrently
     * @param queue the number of additional resources that can wait, at least 1
     */
    public static Future<BaseProfileValidator> start(Vertx vertx, int threads, int queue) {
        BaseProfileValidator validator = new BaseProfileValidator(vertx, new WorkerPool(threads, queue));
        JsonNode warmUp = JsonNodeFactory.instance.objectNode().put("resourceType", "Basic");
        Future<?> loaded = validator.submit(() -> HapiValidator.r4().check(warmUp));
        return loaded.map(validator).onFailure(e -> validator.close());
    }

    /**
     * Validates a JSON resource. The full validation runs only if the resource first passes a structural check.
     *
     * @return a future with the issues. It fails immediately with {@link RejectedExecutionException} if the queue is
     *     full or {@link #close()} has been called
     */
    public Future<List<ValidationIssue>> check(byte[] resource) {
        return submit(() -> issues(resource));
    }

    /** Stops accepting resources, finishes the accepted ones, and stops the threads. */
    public Future<Void> close() {
        threads.shutdown();
        return Future.fromCompletionStage(threads.ended, vertx.getOrCreateContext());
    }

    <T> Future<T> submit(Supplier<T> work) {
        try {
            return Future.fromCompletionStage(CompletableFuture.supplyAsync(work, threads), vertx.getOrCreateContext());
        } catch (RejectedExecutionException full) {
            return Future.failedFuture(full);
        }
    }

    private static List<ValidationIssue> issues(byte[] json) {
        JsonNode resource;
        try {
            resource = JSON.readTree(json);
        } catch (IOException invalid) {
            return List.of(
                    new ValidationIssue("Resource", "structure", "The resource must be valid JSON encoded in UTF-8."));
        }
        List<ValidationIssue> structure = StructureValidator.r4().check(resource);
        return structure.isEmpty() ? HapiValidator.r4().check(resource) : structure;
    }

    /** A fixed-size thread pool with a bounded queue. */
    private static final class WorkerPool extends ThreadPoolExecutor {
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        WorkerPool(int threads, int queue) {
            super(
                    threads,
                    threads,
                    0,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(queue),
                    new DefaultThreadFactory("fhir-validation", true),
                    WorkerPool::reject);
        }

        private static void reject(Runnable work, ThreadPoolExecutor threads) {
            throw new RejectedExecutionException(
                    threads.isShutdown()
                            ? "the FHIR validator has been shut down"
                            : "the FHIR validation queue is full");
        }

        @Override
        protected void terminated() {
            ended.complete(null);
        }
    }
}
