package health.countersign.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RetryTest {
    private static final int ATTEMPTS = 10_000;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void fhirWriteThatNeedsAnAmendmentIsNotRetryable() {
        String outcome = """
                {"issue": [{"details": {"coding": [{"code": "%s"}]}, "diagnostics": "Amend."}]}""";

        Problem refused = Problem.of(503, Buffer.buffer(outcome.formatted("amendment-missing")));

        assertThat(refused.retryable()).isFalse();
        assertThat(refused).hasToString("503 amendment-missing: Amend.");
        assertThat(Problem.of(503, Buffer.buffer(outcome.formatted("unavailable")))
                        .retryable())
                .isTrue();
    }

    @Test
    void returnsResponseAfterLongOutage() throws TimeoutException {
        Vertx withoutDelays = (Vertx) Proxy.newProxyInstance(
                Vertx.class.getClassLoader(),
                new Class<?>[] {Vertx.class},
                (proxy, method, arguments) -> vertx.timer(1, TimeUnit.NANOSECONDS));
        AtomicInteger attempts = new AtomicInteger();

        Future<String> response = new Retry(withoutDelays, Duration.ofDays(1))
                .send(
                        () -> attempts.incrementAndGet() < ATTEMPTS
                                ? Future.failedFuture("unavailable")
                                : Future.succeededFuture("stored"),
                        any -> Optional.empty());

        assertThat(response.await(1, TimeUnit.MINUTES)).isEqualTo("stored");
        assertThat(attempts).hasValue(ATTEMPTS);
    }
}
