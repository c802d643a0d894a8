package health.countersign.app.submit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.Response;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests with a simulated clock. A response's status is the number of entries that remain undecided. */
class ImportRetryTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final List<Long> delays = new ArrayList<>();
    private long nanos;
    private Runnable duringDelay = () -> {};
    private final ImportRetry retry = new ImportRetry(TIMEOUT, () -> nanos, this::delay);

    @Test
    void givesUpAfterTheTimeoutAndBacksOffUntilThen() {
        assertBackoffUntilTimeout();
    }

    private void assertBackoffUntilTimeout() {
        Future<Response> result = retry.task(() -> Future.failedFuture("refused"), Response::status)
                .get();

        assertThat(result.cause()).hasMessage("refused");
        assertThat(Duration.ofNanos(nanos)).isBetween(TIMEOUT, TIMEOUT.plusSeconds(5));
        assertThat(delays).hasSizeLessThan(35).last().matches(delay -> delay >= 2_500);
    }

    @Test
    void givesUpIfTheSameEntriesRemainUndecided() {
        assertThat(send(attempt -> 7, Duration.ofSeconds(20)).status()).isEqualTo(7);
    }

    @Test
    void continuesWhileEntriesAreDecided() {
        assertThat(send(attempt -> 10 - attempt, TIMEOUT.multipliedBy(2)).status())
                .isZero();
    }

    /** A Bundle that lost against others for a minute once left thousands of entries undecided. */
    @Test
    void continuesWhileOtherRequestsComplete() {
        duringDelay = () -> send(attempt -> 0, Duration.ZERO);

        assertThat(send(attempt -> attempt < 30 ? 7 : 0, Duration.ofSeconds(20)).status())
                .isZero();
    }

    @Test
    void laterRequestsDoNotWaitForTheTimeoutAgain() {
        assertBackoffUntilTimeout();
        delays.clear();

        assertThat(retry.task(() -> Future.failedFuture("refused"), Response::status)
                        .get()
                        .failed())
                .isTrue();
        assertThat(delays).isEmpty();
    }

    private Response send(IntUnaryOperator undecidedAtAttempt, Duration latency) {
        AtomicInteger attempts = new AtomicInteger();
        Supplier<Future<Response>> request = () -> {
            nanos += latency.toNanos();
            int undecided = undecidedAtAttempt.applyAsInt(attempts.incrementAndGet());
            return Future.succeededFuture(new Response(undecided, MultiMap.caseInsensitiveMultiMap(), Buffer.buffer()));
        };
        return retry.task(request, Response::status).get().result();
    }

    private Future<Void> delay(long millis) {
        delays.add(millis);
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
        duringDelay.run();
        return Future.succeededFuture();
    }
}
