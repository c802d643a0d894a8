package health.countersign.platform.log;

import static health.countersign.platform.log.LogFixture.LANES;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import health.countersign.domain.Event;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests readers without a consumer group against a real broker. */
public class EventReaderIT {
    private static final Topic TOPIC = Topic.OUTCOMES;

    @TempDir
    Path directory;

    @AutoClose
    private LogFixture fixture;

    private final Map<Integer, Queue<Long>> handled = new ConcurrentHashMap<>();

    @BeforeEach
    void start() {
        fixture = createFixture(directory);
    }

    /** Starts the broker. A subclass in {@code infra/lab} repeats these tests with shared Kafka clients. */
    protected LogFixture createFixture(Path directory) {
        return new LogFixture(directory);
    }

    @Test
    void readsExistingThenNewRecordsWithoutGap() {
        fixture.append(TOPIC, 0, 1, 0, 499);
        fixture.append(TOPIC, 1, 1, 0, 99);
        Future<Void> more = Future.all(LongStream.range(500, 1_000)
                        .mapToObj(number -> fixture.append(TOPIC, 0, SampleEvents.event(1, number)))
                        .toList())
                .mapEmpty();

        EventReader reader = await(fixture.log.readAll("reader", TopicLane.all(Set.of(TOPIC), LANES), this::collect));
        await(reader.caughtUp());

        assertThat(handled.get(0)).startsWith(0L).hasSizeGreaterThanOrEqualTo(500);
        assertThat(handled.get(1)).hasSize(100);
        await(more);
        until(() -> handled.get(0).size() == 1_000);
        assertThat(handled.get(0))
                .containsExactlyElementsOf(LongStream.range(0, 1_000).boxed().toList());
        await(reader.close());
    }

    /**
     * Checks that a poll returns the records of at most one Kafka fetch response. Every subscriber that replays old
     * events has its own reader, so each reader must use little memory.
     */
    @Test
    void pollReturnsAtMostOneFetchResponse() {
        List<Event> large =
                List.of(new Event.BatchDrafted(SampleEvents.batch(), "x".repeat(EventLog.MAX_RECORD_BYTES / 2)));
        Set<TopicLane> lanes = TopicLane.all(Set.of(Topic.BATCHES), LANES);
        for (int round = 0; round < 5; round++) {
            await(Future.all(lanes.stream()
                    .map(lane -> fixture.append(Topic.BATCHES, lane.lane(), large))
                    .toList()));
        }

        List<Integer> polls = new ArrayList<>();
        int records = 0;
        try (EventDecodingConsumer consumer = new EventDecodingConsumer(fixture.settings.reader(), Duration.ZERO)) {
            List<TopicPartition> partitions =
                    lanes.stream().map(TopicLane::partition).toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            while (records < 5 * LANES) {
                int bytes = 0;
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    bytes += record.serializedValueSize();
                    records++;
                }
                polls.add(bytes);
            }
        }
        assertThat(polls).allMatch(bytes -> bytes <= KafkaSettings.BROKER_FETCH_BYTES);
    }

    @Test
    void isCaughtUpImmediatelyOnEmptyLog() {
        EventReader reader = await(fixture.log.readAll("reader", TopicLane.all(Set.of(TOPIC), LANES), this::collect));

        await(reader.caughtUp());

        assertThat(handled).isEmpty();
        await(reader.close());
        await(reader.ended());
    }

    @Test
    void doesNotWaitForTrailingTransactionMarkers() throws Exception {
        Map<String, Object> config = new HashMap<>(fixture.settings.producer());
        config.put("transactional.id", "t");
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC.wire(), 2, "k", EventCodec.encode(SampleEvents.event(1, 1))))
                    .get();
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC.wire(), 2, "k", EventCodec.encode(SampleEvents.event(1, 2))))
                    .get();
            producer.abortTransaction();
        }

        EventReader reader = await(fixture.log.readAll("reader", TopicLane.all(Set.of(TOPIC), LANES), this::collect));
        await(reader.caughtUp());

        assertThat(handled.get(2)).containsExactly(1L);
        assertThat(await(reader.reached(await(reader.ends(Set.of(new TopicLane(TOPIC, 2)))))))
                .hasSize(1);
        await(reader.close());
    }

    @Test
    void resumesAtGivenPosition() {
        fixture.append(TOPIC, 0, 1, 0, 9);

        EventReader reader = await(fixture.log.read("reader", Map.of(new TopicLane(TOPIC, 0), 7L), this::collect));
        await(reader.caughtUp());

        assertThat(handled.get(0)).containsExactly(7L, 8L, 9L);
        await(reader.close());
    }

    @Test
    void caughtUpMeansHandledAndNotMerelyFetched() {
        fixture.append(TOPIC, 0, 1, 0, 0);
        EventReader reader = await(fixture.log.readAll(
                "reader",
                Set.of(new TopicLane(TOPIC, 0)),
                batch -> fixture.vertx.timer(700).compose(v -> collect(batch))));

        await(reader.caughtUp());

        assertThat(handled.get(0)).containsExactly(0L);
        await(reader.close());
    }

    @Test
    void anEndIsReachedWhenAllBeforeItIsHandled() {
        fixture.append(TOPIC, 0, 1, 0, 0);
        TopicLane busy = new TopicLane(TOPIC, 0);
        TopicLane empty = new TopicLane(TOPIC, 1);
        Promise<Void> work = Promise.promise();
        EventReader reader = await(fixture.log.readAll(
                "reader", Set.of(busy, empty), batch -> collect(batch).compose(v -> work.future())));
        until(() -> handled.containsKey(0));

        Map<TopicLane, Long> ends = await(reader.ends(Set.of(busy, empty)));
        Set<TopicLane> meanwhile = await(reader.reached(ends));
        work.complete();

        assertThat(meanwhile).containsExactly(empty);
        until(() -> await(reader.reached(ends)).contains(busy));
        await(reader.close());
    }

    @Test
    void deletedPositionFailsAndReportsOldestOffset() throws Exception {
        fixture.append(TOPIC, 0, 1, 0, 9);
        TopicLane lane = new TopicLane(TOPIC, 0);
        deleteBefore(lane, 5);

        Throwable lost = failure(fixture.log.read("reader", Map.of(lane, 3L), this::collect));

        assertThat(lost)
                .isInstanceOf(PositionsLostException.class)
                .hasMessageEndingWith(Map.of(lane, 5L).toString());
        assertThat(await(fixture.log.bounds(Set.of(lane)))).isEqualTo(Map.of(lane, new OffsetRange(5, 10)));
    }

    @Test
    void aPositionAfterTheEndIsLostToo() {
        TopicLane lane = new TopicLane(TOPIC, 0);

        assertThat(failure(fixture.log.read("reader", Map.of(lane, 3L), this::collect)))
                .isInstanceOf(PositionsLostException.class);
    }

    private void deleteBefore(TopicLane lane, long offset) throws Exception {
        try (Admin admin = Admin.create(fixture.settings.common())) {
            admin.deleteRecords(Map.of(lane.partition(), RecordsToDelete.beforeOffset(offset)))
                    .all()
                    .get();
        }
    }

    private Future<Void> collect(RecordBatch batch) {
        List<Long> numbers = batch.records().stream().map(SampleEvents::number).toList();
        handled.computeIfAbsent(batch.lane(), lane -> new ConcurrentLinkedQueue<>())
                .addAll(numbers);
        return Future.succeededFuture();
    }

    private static Throwable failure(Future<?> future) {
        Throwable thrown = catchThrowable(
                () -> future.toCompletionStage().toCompletableFuture().get());
        return thrown instanceof ExecutionException wrapped ? wrapped.getCause() : thrown;
    }
}
