package health.countersign.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StallMonitorTest {
    private final List<String> lines = new ArrayList<>();
    private final Deque<Runnable> scheduled = new ArrayDeque<>();
    private long seconds;
    private final StallMonitor monitor =
            new StallMonitor(lines::add, () -> TimeUnit.SECONDS.toNanos(seconds), scheduled::add);

    @Test
    void reportsEachWaitEveryThirtySeconds() {
        monitor.waitFor("hospital-a to commit a Bundle").explain("no response to the change from clinic");
        monitor.waitFor("insurer to receive a change");
        pass(29);
        assertThat(lines).isEmpty();

        pass(31);

        assertThat(lines)
                .hasSize(6)
                .startsWith(
                        "no progress for 30 s",
                        "  waiting for hospital-a to commit a Bundle: no response to the change from clinic",
                        "  waiting for insurer to receive a change",
                        "no progress for 60 s");
    }

    @Test
    void theEndOfAnyWaitIsProgress() {
        monitor.waitFor("a slow request");
        pass(20);
        monitor.waitFor("a quick request").close();
        pass(29);

        assertThat(lines).isEmpty();
    }

    @Test
    void listsOnlyTheOldestWaits() {
        IntStream.range(0, 8).forEach(i -> monitor.waitFor("request " + i));
        pass(30);

        assertThat(lines).endsWith("  waiting for request 4", "  and for 3 more requests");
    }

    @Test
    void stopsCheckingWhileNothingIsAwaited() {
        monitor.waitFor("a request").close();
        pass(100);
        assertThat(scheduled).isEmpty();

        monitor.waitFor("a later request");
        pass(30);

        assertThat(lines).containsExactly("no progress for 30 s", "  waiting for a later request");
    }

    private void pass(int count) {
        for (int i = 0; i < count; i++) {
            seconds++;
            Optional.ofNullable(scheduled.poll()).ifPresent(Runnable::run);
        }
    }
}
