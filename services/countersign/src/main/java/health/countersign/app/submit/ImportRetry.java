package health.countersign.app.submit;

import health.countersign.client.Response;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Repeats the requests of an import with exponential backoff. A request is given up only if the whole import has made
 * no progress for the timeout. A busy service that completes other requests therefore delays a request, but does not
 * make it fail. Confined to one event loop.
 */
final class ImportRetry {
    private static final long INITIAL_BACKOFF_MILLIS = 25;
    private static final long MAX_BACKOFF_MILLIS = 5_000;

    private final Duration timeout;
    private final LongSupplier nanoTime;
    private final LongFunction<Future<?>> timer;
    private boolean started;
    private long progressAt;

    /**
     * Creates an instance.
     *
     * @param timer returns a future that succeeds after the given number of milliseconds
     */
    ImportRetry(Duration timeout, LongSupplier nanoTime, LongFunction<Future<?>> timer) {
        this.timeout = timeout;
        this.nanoTime = nanoTime;
        this.timer = timer;
    }

    /**
     * Returns a task that sends a request until nothing remains to be done. After a timeout, the task returns the last
     * response or failure. A task that starts after the timeout still sends its request.
     *
     * @param remaining returns how much work a response leaves, such as the number of undecided entries. A new minimum
     *     counts as progress. Use {@link Long#MAX_VALUE} if the response shows no progress.
     */
    Supplier<Future<Response>> task(Supplier<Future<Response>> request, ToLongFunction<Response> remaining) {
        if (!started) {
            started = true;
            progressAt = nanoTime.getAsLong();
        }
        return new Attempts(request, remaining)::run;
    }

    /** The attempts to complete one request. */
    private final class Attempts {
        private final Supplier<Future<Response>> request;
        private final ToLongFunction<Response> remaining;
        private Future<Response> sent;
        private long leastRemaining = Long.MAX_VALUE;
        private long backoffMillis = INITIAL_BACKOFF_MILLIS;

        Attempts(Supplier<Future<Response>> request, ToLongFunction<Response> remaining) {
            this.request = request;
            this.remaining = remaining;
        }

        Future<Response> run() {
            return attempt()
                    .compose(again -> again ? SequentialFutures.repeat(this::attempt) : Future.succeededFuture())
                    .compose(done -> sent);
        }

        /** Sends the request once. Returns true, after the backoff, if it must be sent again. */
        private Future<Boolean> attempt() {
            sent = request.get();
            return sent.transform(result -> {
                long left = result.succeeded() ? remaining.applyAsLong(result.result()) : Long.MAX_VALUE;
                long now = nanoTime.getAsLong();
                // The first count of an unfinished request is only the baseline for later ones.
                if (left == 0 || (left < leastRemaining && leastRemaining < Long.MAX_VALUE)) {
                    progressAt = now;
                    backoffMillis = INITIAL_BACKOFF_MILLIS;
                }
                boolean first = leastRemaining == Long.MAX_VALUE && left < Long.MAX_VALUE;
                leastRemaining = Math.min(leastRemaining, left);
                Duration idle = Duration.ofNanos(now - progressAt);
                if (left == 0 || (idle.compareTo(timeout) >= 0 && !first)) {
                    return Future.succeededFuture(false);
                }
                return timer.apply(nextDelayMillis(result)).map(true);
            });
        }

        /** The jitter keeps requests that failed together from being repeated together. */
        private long nextDelayMillis(AsyncResult<Response> result) {
            long delay = backoffMillis / 2 + ThreadLocalRandom.current().nextLong(backoffMillis / 2 + 1);
            backoffMillis = Math.min(MAX_BACKOFF_MILLIS, backoffMillis * 2);
            Duration requested = result.succeeded() ? result.result().pause().orElse(Duration.ZERO) : Duration.ZERO;
            return Math.max(delay, Math.min(requested.toMillis(), timeout.toMillis()));
        }
    }
}
