package health.countersign.member.seal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LedgerLatencyTrackerTest {
    private long now;
    private final LedgerLatencyTracker latency = new LedgerLatencyTracker(() -> now);

    @Test
    void averagesBatchLatencyAcrossLanes() {
        for (int batch = 0; batch < 50; batch++) {
            latency.onSealed(0);
            now += 1_000;
            latency.onSealed(1);
            now += 1_000;
            latency.onCommitted(0);
            now += 1_000;
            latency.onCommitted(1);
        }

        assertThat(latency.averageNanos()).isBetween(1_900L, 2_000L);
    }

    @Test
    void ignoresBatchSealedOnlyByOthers() {
        latency.onCommitted(0);

        assertThat(latency.averageNanos()).isZero();
    }
}
