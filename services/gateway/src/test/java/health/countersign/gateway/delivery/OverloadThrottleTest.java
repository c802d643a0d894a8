package health.countersign.gateway.delivery;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OverloadThrottleTest {
    private Instant now = Instant.EPOCH;
    private final OverloadThrottle throttle = new OverloadThrottle(new DeliverySettings(16, ofSeconds(60)), () -> now);

    @Test
    void halvesConcurrencyOnceForSimultaneousTimeoutsAndRecoversStepByStep() {
        List<Runnable> timedOut = fill();
        assertThat(timedOut).hasSize(16);
        for (Runnable release : timedOut) {
            throttle.recordOverload(Duration.ZERO);
            release.run();
        }
        assertThat(throttle.hasCapacity()).isFalse();
        now = now.plusSeconds(1);

        List<Runnable> reduced = fill();
        assertThat(reduced).hasSize(8);
        reduced.get(0).run();
        List<Runnable> added = fill();
        assertThat(added).hasSize(2);
        Stream.concat(reduced.stream().skip(1), added.stream()).forEach(Runnable::run);
        assertThat(fill()).hasSize(16);
    }

    @Test
    void pauseGrowsWhileOverloadLastsButOneDeliveryAlwaysFollows() {
        for (long seconds : List.of(1L, 2L, 4L, 8L, 10L, 10L)) {
            assertThat(failOneDelivery()).isBetween(ofMillis(seconds * 750), ofSeconds(seconds));
            assertThat(throttle.hasCapacity()).isTrue();
        }
        throttle.begin().run();

        assertThat(failOneDelivery()).isLessThanOrEqualTo(ofSeconds(1));
    }

    @Test
    void retryAfterExtendsAPauseAndIsNeverShortened() {
        throttle.recordOverload(Duration.ZERO);
        throttle.recordOverload(ofSeconds(90));
        throttle.recordOverload(ofSeconds(2));

        assertThat(throttle.remainingPause()).isEqualTo(ofSeconds(90));
    }

    @Test
    void jitterSpreadsDelaysBelowTheMaximum() {
        assertThat(Stream.generate(() -> OverloadThrottle.backoff(1_000, ofSeconds(60)))
                        .limit(100)
                        .distinct())
                .hasSizeGreaterThan(1)
                .allSatisfy(delay -> assertThat(delay).isBetween(ofSeconds(45), ofSeconds(60)));
    }

    /** Starts as many deliveries as the throttle allows, and returns the actions that end them. */
    private List<Runnable> fill() {
        List<Runnable> started = new ArrayList<>();
        while (throttle.hasCapacity()) {
            started.add(throttle.begin());
        }
        return started;
    }

    /** Lets a delivery time out, moves the clock past the resulting pause, and returns that pause. */
    private Duration failOneDelivery() {
        Runnable release = throttle.begin();
        throttle.recordOverload(Duration.ZERO);
        release.run();
        Duration pause = throttle.remainingPause();
        now = now.plus(pause);
        return pause;
    }
}
