package health.countersign.fhirapi;

import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ConcurrencyLimiter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Limits how many large Bundles are parsed and planned at once. Without the limit, they would share the store's threads
 * until all of them time out, and their repetitions would add to the load. A Bundle whose sender has gone before its
 * turn is dropped. If it has already started, its repetition takes over the result. Confined to one event loop.
 *
 * @param <T> the result of processing a Bundle
 */
final class LargeBundleQueue<T> {
    /** Smaller requests, such as those of a clinician, do not wait behind an import. */
    private static final int MIN_BYTES = 64 * 1024;
    /** One of the store's four threads remains for other work. */
    private static final int MAX_CONCURRENCY = 3;

    private final ConcurrencyLimiter limiter = new ConcurrencyLimiter(MAX_CONCURRENCY);
    private final List<Started<T>> started = new ArrayList<>();

    /**
     * Everything that determines the result of a write request.
     *
     * @param options the method, the URI and the relevant headers
     */
    record Request(Caller caller, List<String> options, Buffer body) {
        Request {
            // A repetition arrives later, and must still be equal to the request that it repeats.
            caller = caller.at(Instant.EPOCH);
        }
    }

    private record Started<T>(Request request, Cancellation cancellation, Future<T> result) {}

    /**
     * Processes a request when its turn has come.
     *
     * @param work processes the request, and runs its argument when planning is complete
     */
    Future<T> process(Request request, Cancellation cancellation, Function<Runnable, Future<T>> work) {
        if (request.body().length() < MIN_BYTES) {
            return work.apply(() -> {});
        }
        return findAbandoned(request)
                .orElseGet(() -> limiter.run(cancellation, () -> start(request, cancellation, work))
                        .compose(result -> result));
    }

    private Optional<Future<T>> findAbandoned(Request request) {
        return started.stream()
                .filter(other ->
                        other.cancellation().isCancelled() && other.request().equals(request))
                .map(Started::result)
                .findFirst();
    }

    /** Returns a future that succeeds when the request is planned. Its value is the request's eventual result. */
    @SuppressWarnings("ReferenceEquality") // Only the same instance may match.
    private Future<Future<T>> start(Request request, Cancellation cancellation, Function<Runnable, Future<T>> work) {
        Promise<Void> planned = Promise.promise();
        Started<T> running = new Started<>(request, cancellation, work.apply(planned::tryComplete));
        started.add(running);
        running.result().onComplete(outcome -> {
            started.removeIf(other -> other.result() == running.result());
            planned.tryComplete();
        });
        return planned.future().map(v -> running.result());
    }
}
