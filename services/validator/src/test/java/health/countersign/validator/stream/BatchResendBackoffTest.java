package health.countersign.validator.stream;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.BatchDraftId;
import health.countersign.domain.Digest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BatchResendBackoffTest {
    private static final long SECOND = 1_000;
    private static final long DAY = 86_400 * SECOND;

    @Test
    void resendsBatchInFlightWithExponentialBackoff() {
        BatchResendBackoff backoff = new BatchResendBackoff(Optional.empty());

        List<Long> resends = resendTimes(backoff, batch(1), 0, DAY);

        assertThat(resends).startsWith(10 * SECOND, 20 * SECOND, 40 * SECOND, 80 * SECOND);
        assertThat(resends.size()).isBetween(140, 160);
        assertThat(resendTimes(backoff, batch(2), DAY, DAY + 15 * SECOND)).containsExactly(DAY + 10 * SECOND);
        assertThat(resendTimes(backoff, Optional.empty(), 2 * DAY, 3 * DAY)).isEmpty();
    }

    @Test
    void newLaneOwnerResendsImmediately() {
        assertThat(resendTimes(new BatchResendBackoff(batch(1)), batch(1), SECOND, 5 * SECOND))
                .containsExactly(SECOND);
    }

    private static Optional<BatchDraftId> batch(long seq) {
        return Optional.of(new BatchDraftId(0, seq, 1, new Digest("ab".repeat(32))));
    }

    private static List<Long> resendTimes(
            BatchResendBackoff backoff, Optional<BatchDraftId> inFlight, long from, long until) {
        List<Long> times = new ArrayList<>();
        for (long now = from; now < until; now += SECOND) {
            if (backoff.isDue(inFlight, now)) {
                times.add(now);
            }
        }
        return times;
    }
}
