package health.countersign.restapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class QueryRateLimiterTest {
    private Instant now = Instant.EPOCH;
    private final QueryRateLimiter limiter = new QueryRateLimiter(2, Duration.ofMinutes(10), () -> now);

    @Test
    void refusesOnlyTheClientOverTheLimitUntilItsOldestRequestExpires() {
        assertThat(limiter.acquire("clinic")).isEmpty();
        now = now.plus(Duration.ofMinutes(4));
        assertThat(limiter.acquire("clinic")).isEmpty();

        assertThat(limiter.acquire("clinic")).contains(Duration.ofMinutes(6));
        assertThat(limiter.acquire("hospital-b")).isEmpty();

        now = now.plus(Duration.ofMinutes(6));
        assertThat(limiter.acquire("clinic")).isEmpty();
        assertThat(limiter.acquire("clinic")).contains(Duration.ofMinutes(4));
    }
}
