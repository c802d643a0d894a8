package health.countersign.platform.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PartitionWorkerTest {
    @Test
    void backoffGrowsButIsCappedAtAFewSeconds() {
        assertThat(PartitionWorker.backoffMillis(2)).isGreaterThan(PartitionWorker.backoffMillis(1));
        assertThat(PartitionWorker.backoffMillis(10_000)).isLessThanOrEqualTo(5_000);
    }
}
