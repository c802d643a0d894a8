package health.countersign.platform.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RetryingPartitionDispatcherTest {
    @Test
    void backoffGrowsButIsCappedAtAFewSeconds() {
        assertThat(RetryingPartitionDispatcher.backoffMillis(2))
                .isGreaterThan(RetryingPartitionDispatcher.backoffMillis(1));
        assertThat(RetryingPartitionDispatcher.backoffMillis(10_000)).isLessThanOrEqualTo(5_000);
    }
}
