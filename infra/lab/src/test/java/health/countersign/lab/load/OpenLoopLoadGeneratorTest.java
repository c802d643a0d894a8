package health.countersign.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ProgressReporter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class OpenLoopLoadGeneratorTest {
    private static final Vertx VERTX = Vertx.vertx();

    @AfterAll
    static void close() {
        VERTX.close().await();
    }

    @Test
    void sendsFirstChangeImmediatelyAtAnyRate() throws Exception {
        LoadStatisticsCollector measured = new OpenLoopLoadGenerator(VERTX, 1, 0.001, new NoOpProgressReporter())
                .run(() -> Future.succeededFuture(new ChangeTimestamps(0, 0, 0)))
                .await(1, TimeUnit.MINUTES);

        assertThat(measured.done()).isEqualTo(1);
    }

    private static final class NoOpProgressReporter implements ProgressReporter {
        @Override
        public void stepTo(long done) {}

        @Override
        public void step() {}

        @Override
        public void remark(String text) {}

        @Override
        public void close() {}
    }
}
