package health.countersign.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AdaptivePollIntervalTest {
    @Test
    void pausesOfACheapConditionGrowToATenthOfASecond() {
        assertThat(pausesAfter(new long[12])).startsWith(10L, 20L, 30L).endsWith(100L, 100L, 100L);
    }

    @Test
    void pausesAsLongAsAnExpensiveCheckTookButAtMostASecond() {
        assertThat(pausesAfter(400, 5_000, 1)).containsExactly(400L, 1_000L, 30L);
    }

    private static List<Long> pausesAfter(long... checkMillis) {
        AtomicLong clock = new AtomicLong();
        AdaptivePollInterval interval = new AdaptivePollInterval(clock::get);
        List<Long> pauses = new ArrayList<>();
        for (long millis : checkMillis) {
            clock.addAndGet(Duration.ofMillis(millis).toNanos());
            Duration pause = interval.next(pauses.size() + 1, Duration.ZERO);
            clock.addAndGet(pause.toNanos());
            pauses.add(pause.toMillis());
        }
        return pauses;
    }
}
