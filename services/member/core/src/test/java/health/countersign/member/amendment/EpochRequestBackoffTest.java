package health.countersign.member.amendment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EpochRequestBackoffTest {

    private final EpochRequestBackoff backoff = new EpochRequestBackoff();

    @Test
    void delayDoublesUpToLimitRegardlessOfPollRate() {
        LongStream ticks = LongStream.range(0, 40 * 10).map(poll -> poll / 10);

        assertThat(ticks.filter(tick -> backoff.isDue(0, 2, tick))).containsExactly(0L, 1L, 3L, 7L, 15L, 23L, 31L, 39L);
    }

    @Test
    void backoffIsSeparateForEachLaneAndVersion() {
        backoff.isDue(0, 2, 0);

        assertThat(backoff.isDue(1, 2, 0)).isTrue();
        assertThat(backoff.isDue(0, 3, 0)).isTrue();
    }
}
