package health.countersign.lab.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClosedLoopLoadGeneratorTest {

    @AutoClose
    private static final Vertx VERTX = Vertx.vertx();

    @Test
    void eachClientWaitsForItsResponse() {
        Queue<Promise<Void>> inFlight = new ArrayDeque<>();
        AtomicInteger maxInFlight = new AtomicInteger();

        ClosedLoopLoadGenerator.RunResult runResult = new ClosedLoopLoadGenerator(VERTX, 3, 10, () -> {
                    Promise<Void> response = Promise.promise();
                    inFlight.add(response);
                    maxInFlight.accumulateAndGet(inFlight.size(), Math::max);
                    VERTX.runOnContext(v -> inFlight.remove().complete());
                    return response.future();
                })
                .run()
                .await();

        assertThat(runResult.requests()).isEqualTo(10);
        assertThat(runResult.latencies().count()).isEqualTo(10);
        assertThat(maxInFlight).hasValue(3);
    }

    @Test
    void runWithoutRequestsEnds() throws Exception {
        ClosedLoopLoadGenerator loop = new ClosedLoopLoadGenerator(VERTX, 2, 0, Future::succeededFuture);

        assertThat(loop.run().await(30, TimeUnit.SECONDS).requests()).isZero();
    }

    @Test
    void timedRunLastsItsDurationAndAwaitsEveryResponse() throws Exception {
        ClosedLoopLoadGenerator loop =
                new ClosedLoopLoadGenerator(VERTX, 2, Duration.ofMillis(100), () -> VERTX.timer(7));

        ClosedLoopLoadGenerator.RunResult result = loop.run().await(30, TimeUnit.SECONDS);

        assertThat(result.seconds()).isGreaterThanOrEqualTo(0.1);
        assertThat(result.latencies().count()).isEqualTo(result.requests());
    }

    @Test
    void failedRequestEndsTheRun() {
        ClosedLoopLoadGenerator loop = new ClosedLoopLoadGenerator(VERTX, 2, 10, () -> Future.failedFuture("refused"));

        assertThatThrownBy(() -> loop.run().await()).hasMessageContaining("refused");
    }
}
