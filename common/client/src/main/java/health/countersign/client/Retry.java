package health.countersign.client;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends a request again, after growing pauses, while that may help. Only for requests that do nothing twice.
 *
 * @param patience how long to try; the last answer counts then, whatever it is
 */
public record Retry(Vertx vertx, Duration patience) {
    private static final long FIRST_PAUSE_MILLISECONDS = 25;
    private static final long LONGEST_PAUSE_MILLISECONDS = 1_000;

    /**
     * The first answer that stands. A request that fails without an answer is sent again.
     *
     * @param pause how long to wait at least before the next try; empty if the answer stands
     */
    public <T> Future<T> send(Supplier<Future<T>> request, Function<T, Optional<Duration>> pause) {
        return send(request, pause, FIRST_PAUSE_MILLISECONDS, System.nanoTime());
    }

    private <T> Future<T> send(
            Supplier<Future<T>> request, Function<T, Optional<Duration>> pause, long usual, long begun) {
        Future<T> sent = request.get();
        return sent.transform(answer -> {
            Optional<Duration> wanted = answer.failed() ? Optional.of(Duration.ZERO) : pause.apply(answer.result());
            Duration spent = Duration.ofNanos(System.nanoTime() - begun);
            if (wanted.isEmpty() || spent.plus(wanted.get()).compareTo(patience) > 0) {
                return sent;
            }
            long longer = Math.min(LONGEST_PAUSE_MILLISECONDS, usual * 3 / 2);
            return vertx.timer(Math.max(usual, wanted.get().toMillis()))
                    .compose(v -> send(request, pause, longer, begun));
        });
    }
}
