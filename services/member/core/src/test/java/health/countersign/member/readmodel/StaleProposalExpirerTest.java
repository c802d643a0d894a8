package health.countersign.member.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.member.readmodel.StaleProposalExpirer.LogTimes;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StaleProposalExpirerTest {
    private static final Instant NOW = Instant.parse("2026-03-01T08:00:00Z");
    private static final Instant AHEAD = NOW.plus(Duration.ofHours(25));
    private static final TopicLane LANE = new TopicLane(Topic.PROPOSALS, 1);

    @Test
    void oneClockThatIsAheadEndsNothing() {
        assertThat(LogTimes.of(AHEAD, NOW, Map.of()).now()).isEqualTo(NOW);
        assertThat(LogTimes.of(NOW, AHEAD, Map.of()).now()).isEqualTo(NOW);
    }

    @Test
    void logStartIsFirstProposalUnlessThatIsInFuture() {
        Instant first = NOW.minusSeconds(60);

        assertThat(LogTimes.of(NOW, NOW, Map.of(LANE, first)).startOf(1)).isEqualTo(first);
        assertThat(LogTimes.of(NOW, NOW, Map.of()).startOf(1))
                .as("an empty log")
                .isEqualTo(NOW);
        assertThat(LogTimes.of(NOW, NOW, Map.of(LANE, AHEAD)).startOf(1)).isEqualTo(Instant.EPOCH);
    }
}
