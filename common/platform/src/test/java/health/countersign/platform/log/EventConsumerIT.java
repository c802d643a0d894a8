package health.countersign.platform.log;

import static health.countersign.platform.log.LogFixture.LANES;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests consumers in a consumer group against a real broker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public class EventConsumerIT {

    private final Iterator<Topic> topics = List.of(Topic.values()).iterator();

    @AutoClose
    private LogFixture fixture;

    private String group;
    /** The Kafka topic of the current test. Each test uses a different one. */
    private Topic topic;

    @BeforeAll
    void start(@TempDir Path directory) {
        fixture = createFixture(directory);
    }

    /** Starts the broker. A subclass in {@code infra/lab} repeats these tests with shared Kafka clients. */
    protected LogFixture createFixture(Path directory) {
        return new LogFixture(directory);
    }

    @BeforeEach
    void assignGroupAndTopic(TestInfo info) {
        group = info.getTestMethod().orElseThrow().getName();
        topic = topics.next();
    }

    @Test
    void slowLaneDoesNotBlockOthers() {
        Promise<Void> slow = Promise.promise();
        Set<Integer> lanes = ConcurrentHashMap.newKeySet();
        IntStream.range(0, LANES).forEach(lane -> fixture.append(topic, lane, 1, 1, 3));

        fixture.consume(group, topic, batch -> {
            if (batch.lane() == 0) {
                return slow.future();
            }
            lanes.add(batch.lane());
            return Future.succeededFuture();
        });

        until(() -> lanes.equals(Set.of(1, 2, 3)));
        slow.complete();
    }

    @Test
    void commitsOnlyProcessedRecords() {
        Promise<Void> never = Promise.promise();
        Queue<Long> first = new ConcurrentLinkedQueue<>();
        fixture.append(topic, 0, 1, 0, 9);
        EventConsumer consumer = fixture.consume(group, topic, batch -> {
            batch.records().forEach(loggedEvents -> first.add(SampleEvents.number(loggedEvents)));
            return first.contains(10L) ? never.future() : Future.succeededFuture();
        });
        until(() -> committed() == 10);

        fixture.append(topic, 0, 1, 10, 19);
        until(() -> first.contains(10L));
        await(consumer.close().recover(v -> Future.succeededFuture()));

        assertThat(committed()).isEqualTo(10);
        Queue<Long> second = new ConcurrentLinkedQueue<>();
        fixture.consume(group, topic, batch -> SampleEvents.collect(second, batch));
        until(() -> second.size() == 10);
        assertThat(second)
                .containsExactlyElementsOf(LongStream.range(10, 20).boxed().toList());
    }

    @Test
    void aHandlerThatFailsGetsTheSameRecordsAgainInOrder() {
        AtomicInteger calls = new AtomicInteger();
        Queue<Long> handled = new ConcurrentLinkedQueue<>();
        fixture.append(topic, 2, 1, 0, 4);

        fixture.consume(group, topic, batch -> {
            if (calls.incrementAndGet() <= 2) {
                throw new IllegalStateException("not now");
            }
            return SampleEvents.collect(handled, batch);
        });

        until(() -> handled.size() == 5);
        assertThat(handled).containsExactly(0L, 1L, 2L, 3L, 4L);
        assertThat(fixture.metrics
                        .get("countersign.log.failures")
                        .tag("reader", group)
                        .counter()
                        .count())
                .isEqualTo(2);
        var records = fixture.metrics.counter("countersign.log.records", "reader", group, "topic", topic.wire());
        until(() -> records.count() == 5);
    }

    @Test
    void pausesLaneWhileItsQueueIsFull() {
        Promise<Void> blocked = Promise.promise();
        Queue<Long> handled = new ConcurrentLinkedQueue<>();
        List<PartitionWorker> lanes = new CopyOnWriteArrayList<>();
        AtomicInteger maxQueueSize = new AtomicInteger();
        int count = 30_000;
        fixture.append(topic, 0, 1, 0, count - 1);
        EventDecodingConsumer kafka = new EventDecodingConsumer(fixture.settings.consumer(group), Duration.ZERO);
        LaneHandler handler = batch -> {
            maxQueueSize.accumulateAndGet(lanes.get(0).queue().size(), Math::max);
            batch.records().forEach(loggedEvents -> handled.add(SampleEvents.number(loggedEvents)));
            return blocked.future();
        };
        RecordErrorHandler errorHandler =
                new RecordErrorHandler(group, new EventLogReaderMetrics(fixture.metrics), java.util.Optional.empty());
        Function<TopicLane, PartitionWorker> workerFactory = lane -> {
            lanes.add(new PartitionWorker(lane, handler, errorHandler, fixture.vertx));
            return lanes.get(lanes.size() - 1);
        };
        EventConsumer consumer = new EventConsumer(
                fixture.vertx, kafka, fixture.settings, workerFactory, new KafkaAccessDenialTracker(fixture.settings));
        await(consumer.start(Set.of(topic)));

        until(() -> !lanes.isEmpty() && lanes.get(0).queue().isFull(1));
        until(() -> lanes.get(0).queue().size() < 15_000);
        blocked.complete();

        until(() -> handled.size() == count);
        assertThat(handled)
                .containsExactlyElementsOf(LongStream.range(0, count).boxed().toList());
        assertThat(maxQueueSize.get()).isLessThan(15_000);
        await(consumer.close());
    }

    @Test
    void rebalancesWithoutLossDuplicatesOrOverlap() {
        Map<Integer, Queue<Long>> handled = new ConcurrentHashMap<>();
        Set<Integer> busy = ConcurrentHashMap.newKeySet();
        Queue<String> overlaps = new ConcurrentLinkedQueue<>();
        LaneHandler handler = batch -> {
            if (!busy.add(batch.lane())) {
                overlaps.add("lane " + batch.lane());
            }
            return fixture.vertx.timer(20).map(v -> {
                Queue<Long> lane = handled.computeIfAbsent(batch.lane(), key -> new ConcurrentLinkedQueue<>());
                batch.records().forEach(loggedEvents -> lane.add(SampleEvents.number(loggedEvents)));
                busy.remove(batch.lane());
                return null;
            });
        };
        EventConsumer first = fixture.consume(group, topic, handler);
        append(0, 500);
        fixture.consume(group, topic, handler);
        append(500, 1_000);
        fixture.consume(group, topic, handler);
        append(1_000, 1_500);
        fixture.close(first);
        append(1_500, 2_000);

        until(() -> handled.values().stream().mapToInt(Queue::size).sum() >= LANES * 2_000);
        List<Long> inOrder = LongStream.range(0, 2_000).boxed().toList();
        assertThat(handled).allSatisfy((lane, numbers) -> assertThat(numbers).containsExactlyElementsOf(inOrder));
        assertThat(overlaps).isEmpty();
    }

    private void append(int first, int end) {
        IntStream.range(first, end).forEach(number -> {
            List<Future<Position>> appends = IntStream.range(0, LANES)
                    .mapToObj(lane -> fixture.append(topic, lane, SampleEvents.event(lane, number)))
                    .toList();
            if (number % 5 == 0) {
                await(Future.all(appends));
            }
        });
    }

    private long committed() {
        return fixture.committed(group, new TopicLane(topic, 0));
    }
}
