package health.countersign.lab.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LoadStatisticsCollectorTest {
    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

    @Test
    void measuresLatencyFromScheduledTimeAndRateFromStart() {
        LoadStatisticsCollector measured = new LoadStatisticsCollector(2, 10);

        measured.add(0, 0, new ChangeTimestamps(10 * MILLISECOND, 20 * MILLISECOND, 30 * MILLISECOND));
        measured.add(
                0, 100 * MILLISECOND, new ChangeTimestamps(110 * MILLISECOND, 190 * MILLISECOND, 200 * MILLISECOND));

        assertThat(measured.delivered().percentile(50)).isCloseTo(30, within(0.1));
        assertThat(measured.delivered().percentile(100)).isCloseTo(100, within(0.1));
        assertThat(measured.confirmedRate()).isCloseTo(10, within(0.1));
    }

    @Test
    void middleRateExcludesSlowStartAndEnd() {
        LoadStatisticsCollector measured = new LoadStatisticsCollector(8, 100);

        for (int second : new int[] {5, 10, 11, 12, 13, 14, 20, 30}) {
            measured.add(0, 0, new ChangeTimestamps(0, 0, TimeUnit.SECONDS.toNanos(second)));
        }

        assertThat(measured.middleRate()).isCloseTo(1, within(0.001));
    }

    @Test
    void rateIsSustainedWithConstantBacklog() {
        LoadStatisticsCollector measured = new LoadStatisticsCollector(300, 100);

        for (int sent = 1; sent < 300; sent++) {
            measured.backlog().sample(sent, Math.max(0, sent - 40));
        }

        assertThat(measured.isSustained()).isTrue();
    }

    @Test
    void rateIsNotSustainedWithGrowingBacklog() {
        LoadStatisticsCollector measured = new LoadStatisticsCollector(300, 100);

        for (int sent = 1; sent < 300; sent++) {
            measured.backlog().sample(sent, sent / 4);
        }

        assertThat(measured.isSustained()).isFalse();
    }

    @Test
    void rateIsNotSustainedIfAChangeFailed() {
        LoadStatisticsCollector measured = new LoadStatisticsCollector(1, 100);

        measured.countFailure();

        assertThat(measured.isSustained()).isFalse();
    }

    @Test
    void verdictNamesWhyRateWasNotSustained() {
        LoadStatisticsCollector refused = new LoadStatisticsCollector(200, 100);
        LoadStatisticsCollector failed = new LoadStatisticsCollector(200, 100);

        refused.countRefusal();
        failed.countFailure();

        assertThat(refused.isSustained()).isFalse();
        assertThat(refused.verdict()).isEqualTo("1 changes refused");
        assertThat(failed.verdict()).isEqualTo("1 changes failed");
    }
}
