package health.countersign.client;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Retries a request with exponential backoff until it succeeds, fails permanently or times out. Use it only for
 * idempotent requests.
 *
 * <pre>{@code
 * Future<Response> response = new Retry(vertx, Duration.ofSeconds(30))
 *         .send(() -> rest.get("/v1/cards/" + card), Response::pause);
 * }</pre>
 *
 * @param vertx provides the timers
 * @param patience the timeout; when it expires, the last response or failure is returned
 */
public record Retry(Vertx vertx, Duration patience) {
    private static final long INITIAL_BACKOFF_MILLIS = 25;
    private static final long MAX_BACKOFF_MILLIS = 1_000;

    /**
     * Sends a request, and retries it until the response is final. The request is also retried if it fails without any
     * response.
     *
     * @param request sends one attempt
     * @param pause given a response, returns the minimum delay before the next attempt, or empty if the response is
     *     final
     */
    public <T> Future<T> send(Supplier<Future<T>> request, Function<T, Optional<Duration>> pause) {
        long startNanos = System.nanoTime();
        Future<T> first = request.get();
        // The transformation gives the result the first request's Vert.x context.
        return first.transform(done -> Future.future(outcome ->
                new Attempts<>(this, request, pause, startNanos, outcome).follow(first, INITIAL_BACKOFF_MILLIS)));
    }

    /** The attempts of one request. They share a promise, because a long chain of futures overflows the stack. */
    private record Attempts<T>(
            Retry retry,
            Supplier<Future<T>> request,
            Function<T, Optional<Duration>> pause,
            long startNanos,
            Promise<T> outcome) {
        void follow(Future<T> sent, long backoffMillis) {
            sent.transform(result -> completeOrRetry(result, backoffMillis)).onFailure(outcome::tryFail);
        }

        private Future<Void> completeOrRetry(AsyncResult<T> result, long backoffMillis) {
            Optional<Duration> requestedDelay =
                    result.failed() ? Optional.of(Duration.ZERO) : pause.apply(result.result());
            Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
            if (requestedDelay.isEmpty() || elapsed.plus(requestedDelay.get()).compareTo(retry.patience()) > 0) {
                outcome.handle(result);
                return Future.succeededFuture();
            }
            return retry.vertx()
                    .timer(Math.max(backoffMillis, requestedDelay.get().toMillis()))
                    .map(v -> {
                        follow(request.get(), Math.min(MAX_BACKOFF_MILLIS, backoffMillis * 3 / 2));
                        return null;
                    });
        }
    }
}
