package health.countersign.lab.sharedlog;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Event;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.EventConsumer;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.EventLogFactory;
import health.countersign.platform.log.LogFixture;
import health.countersign.platform.log.SampleEvents;
import health.countersign.platform.log.Topic;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventLogsIT {
    private static final Topic TOPIC = Topic.PROPOSALS;

    @TempDir
    Path directory;

    private LogFixture fixture;
    private final EventLogFactory logs = new SharedEventLogFactory();
    private final List<Service> services = new ArrayList<>();

    /** One of the services that run in this process, together with the records that it has received. */
    private final class Service {
        private final EventLog log = logs.open(fixture.vertx, fixture.settings, new SimpleMeterRegistry());
        private final List<DecodedKafkaRecord> received = Collections.synchronizedList(new ArrayList<>());
        private final EventConsumer consumer;

        Service(String group) {
            this(group, Future.succeededFuture());
        }

        /**
         * Starts the service.
         *
         * @param ready lets a test stall the service: the consumer does not finish its first batch until this future
         *     completes
         */
        Service(String group, Future<Void> ready) {
            consumer = await(log.consume(group, Set.of(TOPIC), batch -> {
                received.addAll(batch.records());
                return ready;
            }));
            services.add(this);
        }

        void close() {
            services.remove(this);
            await(consumer.close());
            await(log.close());
        }

        List<Long> numbers() {
            return List.copyOf(received).stream().map(SampleEvents::number).toList();
        }
    }

    @BeforeEach
    void start() {
        fixture = new LogFixture(directory);
    }

    @AfterEach
    void stop() {
        List.copyOf(services).forEach(Service::close);
        fixture.close();
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // Only the same instance may match.
    void fetchesAndDecodesNewRecordsOnce() {
        Service first = new Service("first");
        Service second = new Service("second");

        until(() -> {
            fixture.append(TOPIC, 0, 1, 0, 0);
            until(() -> first.received.size() == second.received.size() && !first.received.isEmpty());
            return newest(first) == newest(second);
        });
    }

    @Test
    void remainingServiceKeepsWorkingAfterAnotherCloses() {
        Service first = new Service("first");
        Service second = new Service("second");
        fixture.append(TOPIC, 0, 1, 0, 9);
        until(() -> first.received.size() == 10 && second.received.size() == 10);

        second.close();
        await(first.log.append(TOPIC, 0, "key", SampleEvents.event(1, 10)));
        until(() -> first.received.size() == 11);
        Service third = new Service("second");
        fixture.append(TOPIC, 0, 1, 11, 19);

        until(() -> first.received.size() == 20 && third.received.size() == 10);
        assertThat(first.numbers())
                .containsExactlyElementsOf(LongStream.range(0, 20).boxed().toList());
        assertThat(third.numbers())
                .containsExactlyElementsOf(LongStream.range(10, 20).boxed().toList());
    }

    @Test
    void slowConsumerFetchesEvictedRecordsItself() {
        int count = 20_000;
        Promise<Void> ready = Promise.promise();
        Service quick = new Service("quick");
        Service slow = new Service("slow", ready.future());

        fixture.append(TOPIC, 0, 1, 0, count - 1);
        until(() -> quick.received.size() == count);
        ready.complete();

        until(() -> slow.received.size() == count);
        assertThat(slow.numbers()).isEqualTo(quick.numbers()).isSorted();
    }

    private static Event newest(Service service) {
        return service.received.get(service.received.size() - 1).events().get(0);
    }
}
