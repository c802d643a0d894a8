package health.countersign.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConcurrencyLimiterTest {
    private final ConcurrencyLimiter limiter = new ConcurrencyLimiter(2);
    private final Map<String, Promise<String>> started = new LinkedHashMap<>();

    @Test
    void startsWaitingTasksInOrderAsOthersEnd() {
        List<Future<String>> results =
                Stream.of("a", "b", "c", "d").map(name -> run(name, 1)).toList();
        assertThat(started).containsOnlyKeys("a", "b");

        started.get("b").fail("broken");
        assertThat(started).containsOnlyKeys("a", "b", "c");
        started.get("c").complete("done");

        assertThat(started).containsOnlyKeys("a", "b", "c", "d");
        assertThat(results.get(1).cause()).hasMessage("broken");
        assertThat(results.get(2).result()).isEqualTo("done");
    }

    @Test
    void taskThatExceedsTheCapacityRunsAloneAndIsNotOvertaken() {
        run("small", 1);
        run("large", 5);
        run("later", 1);
        assertThat(started).containsOnlyKeys("small");

        started.get("small").complete();

        assertThat(started).containsOnlyKeys("small", "large");
    }

    @Test
    void dropsAnyNumberOfTasksThatWereCancelledWhileWaiting() {
        run("first", 2);
        List<Future<String>> dropped = IntStream.range(0, 20_000)
                .mapToObj(i -> limiter.run(() -> true, () -> start("dropped")))
                .toList();
        run("last", 1);

        started.get("first").complete();

        assertThat(started).containsOnlyKeys("first", "last");
        assertThat(dropped).allMatch(result -> Problems.of(result.cause(), 0).retryable());
    }

    @Test
    void cancelledTaskRunsIfItNeedNotWait() {
        limiter.run(() -> true, () -> start("late"));

        assertThat(started).containsOnlyKeys("late");
    }

    @Test
    void taskThatThrowsReleasesItsShare() {
        Future<String> thrown = limiter.run(2, Cancellation.NEVER, () -> {
            throw new IllegalStateException("thrown");
        });
        run("next", 2);

        assertThat(thrown.cause()).hasMessage("thrown");
        assertThat(started).containsOnlyKeys("next");
    }

    private Future<String> run(String name, int weight) {
        return limiter.run(weight, Cancellation.NEVER, () -> start(name));
    }

    private Future<String> start(String name) {
        return started.computeIfAbsent(name, key -> Promise.promise()).future();
    }
}
