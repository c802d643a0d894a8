package health.countersign.faults.load;

import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.domain.OrganizationId;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Blocking client that retries requests across the replicas of an organization's service, any of which may be
 * unavailable.
 */
record RetryingClient(Vertx vertx, ReplicaFailoverClient replicas, OrganizationId organization) {
    private static final Duration TIMEOUT = Duration.ofMinutes(6);
    private static final long RETRY_MILLIS = 500;

    /** Sends the request to each replica in turn, and returns the first successful response. */
    Optional<Response> trySend(Function<RestClient, Future<Response>> request) {
        for (RestClient replica : replicas.of(organization)) {
            Optional<Response> reply = successful(request.apply(replica));
            if (reply.isPresent()) {
                return reply;
            }
        }
        return Optional.empty();
    }

    /** Returns whether every replica responds with a body that meets the condition. */
    boolean allReplicasMatch(String path, Predicate<JsonObject> condition) {
        return replicas.of(organization).stream()
                .allMatch(replica -> successful(replica.get(path))
                        .map(Response::json)
                        .filter(condition)
                        .isPresent());
    }

    private static Optional<Response> successful(Future<Response> response) {
        return response.map(Optional::of).otherwise(Optional.empty()).await().filter(Response::isSuccess);
    }

    Optional<JsonObject> get(String path) {
        return trySend(api -> api.get(path)).map(Response::json);
    }

    /** Posts the body until it is accepted, always with the same idempotency key. */
    JsonObject post(String path, Buffer body) {
        Optional<String> key = Optional.of(UUID.randomUUID().toString());
        return until("a replica to accept POST " + path, () -> trySend(api -> api.post(path, body, key)))
                .json();
    }

    /**
     * Waits for the outcome of a change and returns its status report. If the change was resubmitted under a new id,
     * waits for the new change instead.
     */
    JsonObject awaitOutcome(String change) {
        JsonObject report = until(
                "the outcome of change " + change,
                () -> get("/v1/proposals/" + change).filter(now -> now.getBoolean("final")));
        return report.containsKey("replacedBy") ? awaitOutcome(report.getString("replacedBy")) : report;
    }

    /** Repeats the attempt until it has a result, and throws on timeout. */
    <T> T until(String description, Supplier<Optional<T>> attempt) {
        return within(TIMEOUT, attempt)
                .orElseThrow(() -> new IllegalStateException(
                        "timed out waiting for %s (organization %s)".formatted(description, organization)));
    }

    /** Repeats the attempt until it has a result, and returns empty on timeout. */
    <T> Optional<T> within(Duration timeout, Supplier<Optional<T>> attempt) {
        long startNanos = System.nanoTime();
        Optional<T> result = attempt.get();
        while (result.isEmpty() && System.nanoTime() - startNanos < timeout.toNanos()) {
            vertx.timer(RETRY_MILLIS).await();
            result = attempt.get();
        }
        return result;
    }
}
