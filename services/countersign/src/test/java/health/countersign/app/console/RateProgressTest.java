package health.countersign.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RateProgressTest {
    private final List<String> lines = new ArrayList<>();
    private long now;

    @Test
    void estimatesRemainingTimeFromRecentRate() {
        ProgressReporter progress = new RateProgress(
                new LineProgress("entries", 1_000_000, lines::add, () -> now), "resources", 1_000_000, () -> now);

        now = TimeUnit.SECONDS.toNanos(100);
        progress.stepTo(10_000);
        now = TimeUnit.SECONDS.toNanos(400);
        progress.stepTo(610_000);
        now = TimeUnit.SECONDS.toNanos(700);
        progress.stepTo(1_000_000);

        assertThat(lines)
                .containsExactly(
                        "entries: 10,000 of 1,000,000 after 100.0 s, 100 resources/s, about 2 h 45 min left",
                        "entries: 610,000 of 1,000,000 after 400.0 s, 2,000 resources/s, about 3 min 15 s left",
                        "entries: 1,000,000 of 1,000,000 after 700.0 s, 1,300 resources/s");
    }

    @Test
    void estimatesNoTimeFromTheFirstFewUnits() {
        ProgressReporter progress = new RateProgress(
                new LineProgress("entries", 20_000, lines::add, () -> now), "resources", 20_000, () -> now);

        now = TimeUnit.SECONDS.toNanos(5);
        progress.step();
        now = TimeUnit.SECONDS.toNanos(10);
        progress.stepTo(1_000);

        assertThat(lines)
                .containsExactly(
                        "entries: 1 of 20,000 after 5.0 s, 0 resources/s",
                        "entries: 1,000 of 20,000 after 10.0 s, 100 resources/s, about 3 min 10 s left");
    }
}
