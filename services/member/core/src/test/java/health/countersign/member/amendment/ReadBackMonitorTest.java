package health.countersign.member.amendment;

import static health.countersign.ledger.TestEpoch.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Event;
import health.countersign.domain.Event.AmendmentSigned;
import health.countersign.domain.Event.EpochEntered;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.log.EventCodec;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadBackMonitorTest {
    private static final List<Event> EVENTS = List.of(
            new AmendmentSigned(SECOND.amendment()), new EpochEntered(SECOND.witness(0, new OrganizationId("clinic"))));

    private final ReadBackMonitor monitor = new ReadBackMonitor();

    @Test
    void acceptsDecodedCopiesOfPublishedEvents() {
        monitor.track(EVENTS, Future::succeededFuture);
        monitor.onRead(EventCodec.decode(EventCodec.encode(EVENTS)));

        assertThat(ticksWithTimeout()).isEmpty();
    }

    @Test
    void reportsLostEventOnceEvenIfItsSuccessorIsRead() {
        monitor.track(EVENTS, Future::succeededFuture);
        monitor.onRead(EVENTS.subList(1, 2));

        assertThat(ticksWithTimeout()).containsExactly(6);
    }

    @Test
    void acceptsEventsThatAreReadBeforeTheirAcknowledgment() {
        Promise<Void> append = Promise.promise();
        monitor.track(EVENTS, append::future);
        monitor.onRead(EVENTS);
        append.complete();

        assertThat(ticksWithTimeout()).isEmpty();
    }

    @Test
    void ignoresEventsThatKafkaHasNotAcknowledged() {
        Promise<Void> append = Promise.promise();
        Future<Void> result = monitor.track(EVENTS, append::future);
        assertThat(ticksWithTimeout()).isEmpty();

        append.fail("Kafka is unavailable");

        assertThat(result.failed()).isTrue();
        assertThat(ticksWithTimeout()).isEmpty();
    }

    @Test
    void doublesTimeoutUntilAnEventIsReadBack() {
        for (int timeout : List.of(6, 12, 24)) {
            monitor.track(EVENTS, Future::succeededFuture);
            assertThat(ticksWithTimeout()).containsExactly(timeout);
        }

        monitor.track(EVENTS, Future::succeededFuture);
        monitor.onRead(EVENTS.subList(0, 1));

        assertThat(ticksWithTimeout()).containsExactly(6);
    }

    private List<Integer> ticksWithTimeout() {
        return IntStream.rangeClosed(1, 100)
                .filter(tick -> monitor.tick())
                .boxed()
                .toList();
    }
}
