package health.countersign.faults.harness;

import com.google.common.util.concurrent.Futures;
import health.countersign.platform.log.Topic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Appends duplicates and invalid records to the topics. The methods block. */
record TopicNoiseInjector(KafkaAdminClient operator, int lanes) {
    private static final List<Topic> FLOW =
            List.of(Topic.PROPOSALS, Topic.ANSWERS, Topic.BATCHES, Topic.SEALS, Topic.OUTCOMES);
    private static final int RECENT_RECORDS = 200;
    private static final int DUPLICATES = 40;
    private static final int MAX_KEY_LENGTH = 100_000;
    private static final List<byte[]> JUNK = List.of(
            new byte[0],
            new byte[] {0},
            "not json".getBytes(StandardCharsets.UTF_8),
            "{\"v\":1,\"events\":[]}".getBytes(StandardCharsets.UTF_8),
            "{\"v\":2,\"events\":[{}]}".getBytes(StandardCharsets.UTF_8),
            "{\"v\":1,\"events\":[{\"type\":\"NoSuchThing\"}]}".getBytes(StandardCharsets.UTF_8),
            "{\"v\":1,\"v\":1,\"events\":[{\"type\":\"ChangeCommitted\"}]}".getBytes(StandardCharsets.UTF_8),
            "{\"v\":9007199254740993.0,\"events\":NaN}".getBytes(StandardCharsets.UTF_8),
            "[".repeat(100_000).getBytes(StandardCharsets.UTF_8),
            ("{\"v\":1,\"events\":[{\"type\":\"" + "x".repeat(900_000) + "\"}]}").getBytes(StandardCharsets.UTF_8));

    /** Writes one randomly chosen invalid record for every lane of every topic. */
    void poison(Random random) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<byte[], byte[]> producer = producer()) {
            for (Topic topic : Topic.values()) {
                for (int lane = 0; lane < lanes; lane++) {
                    byte[] junk = JUNK.get(random.nextInt(JUNK.size()));
                    byte[] key =
                            random.nextBoolean() ? null : Arrays.copyOf(junk, Math.min(junk.length, MAX_KEY_LENGTH));
                    if (key == null && topic.retention() == Topic.Retention.LATEST) {
                        key = new byte[] {1};
                    }
                    int partition = topic.retention() == Topic.Retention.LATEST ? 0 : lane;
                    sent.add(producer.send(new ProducerRecord<>(topic.wire(), partition, key, junk)));
                }
            }
        }
        sent.forEach(Futures::getUnchecked);
    }

    /** Resends a random sample of the recent records in the Kafka topics that carry changes and batches. */
    void duplicate(Random random) {
        List<ConsumerRecord<byte[], byte[]>> recent = recentRecords();
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<byte[], byte[]> producer = producer()) {
            for (int n = 0; n < DUPLICATES && !recent.isEmpty(); n++) {
                ConsumerRecord<byte[], byte[]> record = recent.get(random.nextInt(recent.size()));
                sent.add(producer.send(new ProducerRecord<>(
                        record.topic(), record.partition(), record.key(), record.value(), record.headers())));
            }
        }
        sent.forEach(Futures::getUnchecked);
    }

    private List<ConsumerRecord<byte[], byte[]>> recentRecords() {
        Map<TopicPartition, Long> from = new HashMap<>(operator.endOffsets(FLOW.stream()
                .flatMap(topic -> IntStream.range(0, lanes).mapToObj(lane -> new TopicPartition(topic.wire(), lane)))
                .toList()));
        from.replaceAll((partition, end) -> Math.max(0, end - RECENT_RECORDS));
        return operator.read(from);
    }

    private KafkaProducer<byte[], byte[]> producer() {
        Map<String, Object> client = new HashMap<>(operator.client());
        client.put("max.request.size", 1_400_000);
        return new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
    }
}
