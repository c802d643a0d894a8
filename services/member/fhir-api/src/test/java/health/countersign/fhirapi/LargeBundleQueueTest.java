package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.Cancellation;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LargeBundleQueueTest {
    private static final Caller CALLER =
            new Caller(new OrganizationId("hospital-a"), Set.of(), "feed", Optional.empty(), Instant.EPOCH);

    private final LargeBundleQueue<String> queue = new LargeBundleQueue<>();
    private final List<Work> started = new ArrayList<>();
    private final AtomicBoolean gone = new AtomicBoolean();

    private record Work(String name, Runnable onPlanned, Promise<String> result) {}

    @Test
    void plansThreeLargeBundlesAtOnceButNeverDelaysASmallOne() {
        Stream.of("a", "b", "c", "d").forEach(name -> send(name, Cancellation.NEVER));
        send(CALLER, "small", 1, Cancellation.NEVER);
        assertThat(started).map(Work::name).containsExactly("a", "b", "c", "small");

        started.get(0).onPlanned().run();

        assertThat(started).map(Work::name).endsWith("d");
    }

    @Test
    void dropsAWaitingBundleWhoseSenderHasGone() {
        Stream.of("a", "b", "c", "dropped").forEach(name -> send(name, gone::get));
        send("wanted", Cancellation.NEVER);
        gone.set(true);

        started.get(0).result().fail("malformed");

        assertThat(started).map(Work::name).containsExactly("a", "b", "c", "wanted");
    }

    @Test
    void repetitionTakesOverTheWorkOfARequestThatTimedOut() {
        send("a", gone::get);
        gone.set(true);

        Future<String> repeated = send(CALLER.at(Instant.EPOCH.plusSeconds(60)), "a", 70_000, Cancellation.NEVER);
        started.get(0).result().complete("written");

        assertThat(started).hasSize(1);
        assertThat(repeated.result()).isEqualTo("written");
    }

    @Test
    void anotherCallerNeverGetsTheResultOfARequest() {
        send("a", () -> true);

        send(
                new Caller(CALLER.organization(), Set.of(), "other", Optional.empty(), Instant.EPOCH),
                "a",
                70_000,
                Cancellation.NEVER);

        assertThat(started).hasSize(2);
    }

    private Future<String> send(String name, Cancellation cancellation) {
        return send(CALLER, name, 70_000, cancellation);
    }

    private Future<String> send(Caller caller, String name, int repetitions, Cancellation cancellation) {
        Buffer body = Buffer.buffer(name.repeat(repetitions));
        return queue.process(new LargeBundleQueue.Request(caller, List.of(), body), cancellation, onPlanned -> {
            Work work = new Work(name, onPlanned, Promise.promise());
            started.add(work);
            return work.result().future();
        });
    }
}
