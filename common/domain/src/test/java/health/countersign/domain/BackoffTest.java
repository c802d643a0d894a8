package health.countersign.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void growsUntilTheMaximum() {
        assertThat(IntStream.range(0, 5).mapToObj(Backoff.doubling(100, 500)::delay))
                .containsExactly(100L, 200L, 400L, 500L, 500L);
        assertThat(IntStream.range(0, 4).mapToObj(new Backoff(10, 91, 3)::delay))
                .containsExactly(10L, 30L, 90L, 91L);
    }

    @Test
    void neverOverflows() {
        assertThat(Backoff.doubling(3, Long.MAX_VALUE).delay(Integer.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void rejectsScheduleThatCannotGrow() {
        assertThatIllegalArgumentException().isThrownBy(() -> Backoff.doubling(0, 10));
        assertThatIllegalArgumentException().isThrownBy(() -> Backoff.doubling(10, 9));
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(1, 10, 1));
    }
}
