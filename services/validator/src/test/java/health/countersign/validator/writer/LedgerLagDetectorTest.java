package health.countersign.validator.writer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LedgerLagDetectorTest {
    private final LedgerLagDetector detector = new LedgerLagDetector();

    @Test
    void busyLaneThatIsAlwaysOneCommitShortIsNotBehind() {
        for (int second = 0; second < 120; second += 3) {
            assertThat(isBehind(second, second + 1, second)).isFalse();
        }
    }

    @Test
    void missingCommitCountsOnlyAfterTheLimit() {
        assertThat(isBehind(4, 5, 0)).isFalse();
        assertThat(isBehind(4, 5, 15)).isFalse();
        assertThat(isBehind(4, 5, 16)).isTrue();
        assertThat(isBehind(5, 5, 19)).isFalse();
    }

    @Test
    void timeWithoutMissingCommitsDoesNotCount() {
        assertThat(isBehind(4, 4, 0)).isFalse();
        assertThat(isBehind(4, 5, 600)).isFalse();
    }

    @Test
    void synchronizingNodeStaysBehindUntilItReadsCommitsWithinTheLimit() {
        assertThat(isBehind(0, 1_000, 0)).isFalse();
        assertThat(isBehind(200, 1_020, 20)).isTrue();
        assertThat(isBehind(1_000, 1_100, 100)).isTrue();
        assertThat(isBehind(1_030, 1_103, 103)).isTrue();
        assertThat(isBehind(1_100, 1_110, 110)).isFalse();
    }

    private boolean isBehind(long read, long reported, long second) {
        return detector.isBehind(read, reported, Instant.ofEpochSecond(second), Duration.ofSeconds(15));
    }
}
