package health.countersign.embedded.broker;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.ChildJvmProcess;
import health.countersign.processes.LongRunning;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongRunning
class EmbeddedBrokerKillIT {
    private static final String READY = "kafka (\\S+), cluster (\\S+),";
    private static final int PARTITIONS = 4;
    private static final int RECORDS = 40_000;
    private static final int OPEN_TRANSACTIONS = 8;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    private final Queue<Future<RecordMetadata>> sent = new ConcurrentLinkedQueue<>();

    @TempDir
    Path directory;

    @Test
    void acknowledgedRecordsSurviveAKillInTheMiddleOfWork() throws Exception {
        ChildJvmProcess broker = start();
        String bootstrap = broker.awaitOutput(READY).group(1);
        String clusterId = broker.awaitOutput(READY).group(2);
        KafkaTestClients.createTopic(bootstrap, PARTITIONS);
        try (KafkaProducer<String, String> producer = KafkaTestClients.producer(bootstrap, Map.of("linger.ms", 0))) {
            sendInTheBackground(producer);
            until(() -> acknowledged.size() > 2_000);

            broker.kill();
            List<String> before = List.copyOf(acknowledged);
            broker = start();

            assertThat(broker.awaitOutput(READY).group(1)).as("address").isEqualTo(bootstrap);
            assertThat(broker.awaitOutput(READY).group(2)).as("cluster").isEqualTo(clusterId);
            assertThat(lostRecords(bootstrap, "first", before)).isEmpty();
            until(() -> sent.size() == RECORDS);
            producer.flush();
            assertThat(acknowledged).as("work went on after the kill").hasSizeGreaterThan(before.size());
            assertThat(lostRecords(bootstrap, "second", acknowledged)).isEmpty();
        } finally {
            assertThat(broker.stop()).as("exit code after SIGTERM").isIn(0, 143);
        }
    }

    @Test
    void consumerGroupResumesFromCommittedOffsetAfterKill() throws Exception {
        ChildJvmProcess broker = start();
        String bootstrap = broker.awaitOutput(READY).group(1);
        KafkaTestClients.createTopic(bootstrap, 1);
        try (KafkaProducer<String, String> producer = KafkaTestClients.producer(bootstrap, Map.of())) {
            producer.send(new ProducerRecord<>(KafkaTestClients.TOPIC, "before"))
                    .get();
            try (KafkaConsumer<String, String> consumer = KafkaTestClients.consumer(bootstrap, "g")) {
                assertThat(KafkaTestClients.read(consumer, 1)).containsExactly("before");
                consumer.commitSync();
            }

            broker.kill();
            broker = start();

            producer.send(new ProducerRecord<>(KafkaTestClients.TOPIC, "after")).get();
            assertThat(KafkaTestClients.read(bootstrap, "g", 1)).containsExactly("after");
        } finally {
            broker.close();
        }
    }

    @Test
    void aTransactionThatWasOpenAtTheKillIsNeverRead() throws Exception {
        ChildJvmProcess broker = start();
        String bootstrap = broker.awaitOutput(READY).group(1);
        KafkaTestClients.createTopic(bootstrap, 1);
        Map<String, Object> transactional = Map.of("transactional.id", "t");
        try (KafkaProducer<String, String> producer = KafkaTestClients.producer(bootstrap, transactional)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(KafkaTestClients.TOPIC, "committed"))
                    .get();
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(KafkaTestClients.TOPIC, "open")).get();

            broker.kill();
            broker = start();

            try (KafkaProducer<String, String> successor = KafkaTestClients.producer(bootstrap, transactional)) {
                successor.initTransactions();
                successor.beginTransaction();
                successor
                        .send(new ProducerRecord<>(KafkaTestClients.TOPIC, "next"))
                        .get();
                successor.commitTransaction();
            }
            assertThat(KafkaTestClients.read(bootstrap, "g", 2)).containsExactly("committed", "next");
        } finally {
            broker.close();
        }
    }

    /**
     * Checks that a restarted broker finishes the Kafka transactions that were open when it was killed. No partition
     * may be left with a pending transaction.
     */
    @Test
    void offsetsOfTransactionsThatWereOpenAtTheKillDoNotStayPending() throws Exception {
        ChildJvmProcess broker = start();
        String bootstrap = broker.awaitOutput(READY).group(1);
        KafkaTestClients.createTopic(bootstrap, PARTITIONS);
        List<KafkaProducer<String, String>> producers = new ArrayList<>();
        try {
            for (int i = 0; i < OPEN_TRANSACTIONS; i++) {
                producers.add(openTransaction(bootstrap, i));
            }

            broker.kill();
            broker = start();

            for (int i = 0; i < OPEN_TRANSACTIONS; i++) {
                assertThat(KafkaTestClients.stableOffsets(bootstrap, group(i))).isEmpty();
            }
            try (KafkaProducer<String, String> producer = KafkaTestClients.producer(bootstrap, Map.of())) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    producer.send(new ProducerRecord<>(KafkaTestClients.TOPIC, partition, null, "after " + partition))
                            .get();
                }
            }
            assertThat(KafkaTestClients.read(bootstrap, "reader", PARTITIONS))
                    .containsExactlyInAnyOrder("after 0", "after 1", "after 2", "after 3");
        } finally {
            producers.forEach(producer -> producer.close(Duration.ZERO));
            broker.close();
        }
    }

    /** Begins a Kafka transaction with one record and one offset, and never commits it, so that it times out. */
    private static KafkaProducer<String, String> openTransaction(String bootstrap, int number) throws Exception {
        KafkaProducer<String, String> producer = KafkaTestClients.producer(
                bootstrap, Map.of("transactional.id", "open-" + number, "transaction.timeout.ms", 1_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(KafkaTestClients.TOPIC, number % PARTITIONS, null, "open"))
                .get();
        try (KafkaConsumer<String, String> consumer = KafkaTestClients.consumer(bootstrap, group(number))) {
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition(KafkaTestClients.TOPIC, 0), new OffsetAndMetadata(1)),
                    consumer.groupMetadata());
        }
        return producer;
    }

    private static String group(int number) {
        return "group-" + number;
    }

    private ChildJvmProcess start() {
        ChildJvmProcess started = ChildJvmProcess.start(
                directory,
                EmbeddedBrokerMain.class,
                "--dir",
                directory.resolve("data").toString(),
                "--port",
                "0");
        started.awaitOutput(READY);
        return started;
    }

    /**
     * Returns the expected records that cannot be read. Uses sets, because AssertJ's comparison is quadratic in the
     * number of records.
     */
    private static Set<String> lostRecords(String bootstrap, String group, Collection<String> expected) {
        Set<String> lost = new HashSet<>(expected);
        lost.removeAll(KafkaTestClients.readUntil(bootstrap, group, expected));
        return lost;
    }

    private void sendInTheBackground(KafkaProducer<String, String> producer) {
        Thread thread = new Thread(() -> IntStream.range(0, RECORDS).forEach(i -> send(producer, "record " + i, i)));
        thread.setDaemon(true);
        thread.start();
    }

    private void send(KafkaProducer<String, String> producer, String value, int number) {
        ProducerRecord<String, String> record =
                new ProducerRecord<>(KafkaTestClients.TOPIC, number % PARTITIONS, null, value);
        sent.add(producer.send(record, (metadata, failure) -> {
            if (failure == null) {
                acknowledged.add(value);
            }
        }));
    }
}
