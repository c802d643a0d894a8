package health.countersign.platform.log;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Event;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PoisonIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    @AutoClose
    private LogFixture fixture;

    private final Queue<Long> handled = new ConcurrentLinkedQueue<>();

    @BeforeEach
    void start() {
        fixture = new LogFixture(directory);
    }

    @Test
    void deadLettersUndecodableRecordsWithReasonAndContinues() throws Exception {
        byte[] huge = "x".repeat(1_200_000).getBytes(UTF_8);
        fixture.append(Topic.PROPOSALS, 3, 1, 1, 1);
        sendRaw("no json", "{\"v\":2,\"events\":[]}".getBytes(UTF_8));
        sendRaw("deep", "[".repeat(10_000).getBytes(UTF_8));
        sendRaw("empty", null);
        sendRaw("huge", huge);
        fixture.append(Topic.PROPOSALS, 3, 1, 2, 2);

        fixture.consume("readers", Topic.PROPOSALS, this::collectNumbers);

        until(() -> handled.size() == 2);
        List<ConsumerRecord<String, byte[]>> letters = deadLetters(4);
        assertThat(letters).extracting(ConsumerRecord::key).containsExactly("no json", "deep", "empty", "huge");
        assertThat(letters).extracting(ConsumerRecord::partition).containsOnly(3);
        assertThat(letters.get(0).value()).asString(UTF_8).isEqualTo("{\"v\":2,\"events\":[]}");
        assertThat(headers(letters.get(0)))
                .containsEntry("reason", "record-malformed /v")
                .containsEntry("source", "countersign.proposals.v1/3/1")
                .containsEntry("reader", "readers");
        assertThat(headers(letters.get(1))).containsEntry("reason", "record-no-json TOO_DEEP");
        assertThat(headers(letters.get(2))).containsEntry("reason", "record-empty");
        assertThat(headers(letters.get(3))).containsEntry("size", "1200000");
        assertThat(letters.get(3).value()).as("evidence is kept, not all of it").hasSize(1024 * 1024);
    }

    @Test
    void deadLettersOversizedCompressedRecordTruncatedAndContinues() throws Exception {
        await(fixture.setTopicConfig(Topic.PROPOSALS, "compression.type", "producer"));
        // The topic's new compression setting takes effect with a delay. Until then, the broker rejects the record as
        // too large, so retry.
        Awaitility.await()
                .atMost(TIMEOUT)
                .ignoreExceptionsMatching(
                        failure -> failure.getCause() instanceof org.apache.kafka.common.errors.RecordTooLargeException)
                .until(() -> {
                    sendCompressed("k".repeat(2_000_000), "nonsense".getBytes(UTF_8));
                    return true;
                });
        sendCompressed("zeros", new byte[2_000_000]);
        fixture.append(Topic.PROPOSALS, 3, 1, 7, 7);

        fixture.consume("readers", Topic.PROPOSALS, this::collectNumbers);

        until(() -> handled.contains(7L));
        List<ConsumerRecord<String, byte[]>> letters = deadLetters(2);
        assertThat(letters.get(0).key()).isNull();
        assertThat(letters.get(0).value()).asString(UTF_8).isEqualTo("nonsense");
        assertThat(headers(letters.get(0))).containsEntry("dropped-key-size", "2000000");
        assertThat(letters.get(1).key()).isEqualTo("zeros");
        assertThat(headers(letters.get(1))).containsEntry("size", "2000000").doesNotContainKey("dropped-key-size");
    }

    @Test
    void brokerRejectsCompressionBomb() throws Exception {
        assertThatThrownBy(() -> sendCompressed("zeros", new byte[32 * 1024 * 1024]))
                .hasCauseInstanceOf(org.apache.kafka.common.errors.RecordTooLargeException.class);
        fixture.append(Topic.PROPOSALS, 3, 1, 7, 7);

        fixture.consume("readers", Topic.PROPOSALS, this::collectNumbers);

        until(() -> handled.contains(7L));
        assertThat(await(fixture.log.bounds(Set.of(new TopicLane(Topic.PROPOSALS, 3)))))
                .containsValue(new OffsetRange(0, 1));
    }

    @Test
    void escalatesErrorAndFailsThePoll() throws Exception {
        fixture.append(Topic.PROPOSALS, 3, 1, 7, 7);
        List<Throwable> escalated = new CopyOnWriteArrayList<>();
        List<Throwable> failed = new CopyOnWriteArrayList<>();
        Thread reader = new Thread(() -> {
            try (var kafka = new EventDecodingConsumer(fixture.settings.reader(), Duration.ZERO, (topic, value) -> {
                throw new OutOfMemoryError("planted");
            })) {
                kafka.assign(List.of(new TopicPartition(Topic.PROPOSALS.wire(), 3)));
                kafka.seek(new TopicPartition(Topic.PROPOSALS.wire(), 3), 0);
                while (failed.isEmpty()) {
                    kafka.poll(Duration.ofMillis(100));
                }
            } catch (KafkaException e) {
                failed.add(e);
            }
        });
        reader.setUncaughtExceptionHandler((thread, error) -> escalated.add(error));

        reader.start();

        reader.join(TIMEOUT.toMillis());
        assertThat(escalated).singleElement().isInstanceOf(OutOfMemoryError.class);
        assertThat(failed).singleElement().extracting(Throwable::getCause).isEqualTo(escalated.get(0));
    }

    @Test
    void deadLettersRecordCopiedFromAnotherLane() throws Exception {
        sendRaw("copied", EventCodec.encode(List.of(new Event.Ticked(0))));
        fixture.append(Topic.PROPOSALS, 3, 1, 7, 7);

        fixture.consume("readers", Topic.PROPOSALS, this::collectNumbers);

        until(() -> handled.contains(7L));
        assertThat(headers(deadLetters(1).get(0))).containsEntry("reason", "record-of-another-lane");
    }

    @Test
    void deadLettersPoisonRecordAndRetriesTheRest() {
        fixture.append(Topic.ANSWERS, 0, 1, 0, 9);

        fixture.consume("readers", Topic.ANSWERS, batch -> {
            batch.records().stream()
                    .filter(loggedEvents -> SampleEvents.number(loggedEvents) % 5 == 4)
                    .forEach(loggedEvents -> {
                        throw new PoisonException(loggedEvents.position(), "unheard-of /events/0");
                    });
            return collectNumbers(batch);
        });

        until(() -> handled.size() == 8);
        assertThat(handled).containsExactly(0L, 1L, 2L, 3L, 5L, 6L, 7L, 8L);
        List<ConsumerRecord<String, byte[]>> letters = deadLetters(2);
        assertThat(letters)
                .extracting(letter -> EventCodec.decode(letter.value()))
                .containsExactly(SampleEvents.event(1, 4), SampleEvents.event(1, 9));
        assertThat(headers(letters.get(0))).containsEntry("reason", "unheard-of /events/0");
        assertThat(fixture.metrics.get("countersign.log.parked").counter().count())
                .isEqualTo(2);
    }

    @Test
    void deadLetteredRecordsAreNotRedeliveredAfterRestart() throws Exception {
        sendRaw("no json", "nonsense".getBytes(UTF_8));
        EventConsumer first = fixture.consume("readers", Topic.PROPOSALS, this::collectNumbers);
        deadLetters(1);
        fixture.close(first);

        fixture.append(Topic.PROPOSALS, 3, 1, 7, 7);
        fixture.consume("readers", Topic.PROPOSALS, this::collectNumbers);

        until(() -> handled.contains(7L));
        assertThat(fixture.metrics.get("countersign.log.parked").counter().count())
                .isEqualTo(1);
    }

    @Test
    void standaloneReaderSkipsUndecodableRecords() throws Exception {
        sendRaw("no json", "nonsense".getBytes(UTF_8));
        fixture.append(Topic.PROPOSALS, 3, 1, 7, 7);

        EventReader reader = await(fixture.log.readAll(
                "lonely", TopicLane.all(Set.of(Topic.PROPOSALS), LogFixture.LANES), this::collectNumbers));
        await(reader.caughtUp());

        assertThat(handled).containsExactly(7L);
        assertThat(await(fixture.log.bounds(Set.of(new TopicLane(Topic.DEAD_LETTERS, 3)))))
                .containsValue(new OffsetRange(0, 0));
        await(reader.close());
    }

    private Future<Void> collectNumbers(RecordBatch batch) {
        return SampleEvents.collect(handled, batch);
    }

    private void sendRaw(String key, byte[] value) throws Exception {
        try (var producer =
                new KafkaProducer<>(fixture.settings.producer(), new StringSerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(Topic.PROPOSALS.wire(), 3, key, value))
                    .get();
        }
    }

    /** Sends a record from a producer that compresses and has no size limit. */
    private void sendCompressed(String key, byte[] value) throws Exception {
        Map<String, Object> unlimited = fixture.settings.producer();
        unlimited.put("compression.type", "lz4");
        unlimited.put("max.request.size", Integer.MAX_VALUE);
        unlimited.put("buffer.memory", 256L * 1024 * 1024);
        try (var producer = new KafkaProducer<>(unlimited, new StringSerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(Topic.PROPOSALS.wire(), 3, key, value))
                    .get();
        }
    }

    private List<ConsumerRecord<String, byte[]>> deadLetters(int count) {
        List<ConsumerRecord<String, byte[]>> letters = new ArrayList<>();
        try (var kafka = new KafkaConsumer<>(
                fixture.settings.consumer("undertaker"), new StringDeserializer(), new ByteArrayDeserializer())) {
            kafka.subscribe(List.of(Topic.DEAD_LETTERS.wire()));
            until(() -> {
                kafka.poll(Duration.ofMillis(100)).forEach(letters::add);
                return letters.size() >= count;
            });
        }
        return letters;
    }

    private static Map<String, String> headers(ConsumerRecord<String, byte[]> letter) {
        Map<String, String> headers = new HashMap<>();
        letter.headers().forEach(header -> headers.put(header.key(), new String(header.value(), UTF_8)));
        return headers;
    }
}
