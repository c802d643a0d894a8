package health.countersign.kafka;

import static health.countersign.kafka.ThreeBrokerClusterExtension.north;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.platform.access.Principal.Component;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.processes.LongRunning;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Kills a broker while records are being written. Checks that no acknowledged record is lost and that writing
 * continues. Other tests use the same brokers, so this test writes to topics where its records will not disturb those
 * tests.
 */
@ExtendWith(ThreeBrokerClusterExtension.class)
@LongRunning
class BrokerLossIT {
    private static final int MORE_APPENDED = 50;
    private static final int MORE_TRANSACTED = 10;
    private static final ChangeRef ANY_CHANGE = new ChangeRef(
            new ChangeId("ab".repeat(32)),
            new CardId("00000000-0000-4000-8000-000000000001"),
            Section.MEDICAL,
            new OrganizationId("north"));
    /** The counter that gives each test record a unique number. It starts above the numbers that other tests use. */
    private static final AtomicInteger NUMBERS = new AtomicInteger(1_000_000);

    private final Queue<Integer> appended = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> transacted = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean done = new AtomicBoolean();
    private EventLog log;
    private Thread transactions;

    @BeforeEach
    void startWriting(ThreeBrokerClusterExtension brokers) {
        brokers.cluster().awaitInSync(ThreeBrokerClusterExtension.TIMEOUT);
        log = EventLog.open(brokers.vertx(), brokers.settings(north(Component.MEMBER)), new SimpleMeterRegistry());
        brokers.vertx().runOnContext(v -> appendContinuously(0));
        brokers.vertx().runOnContext(v -> appendContinuously(1));
        transactions = new Thread(() -> transactContinuously(brokers), "transactions");
        transactions.start();
    }

    @AfterEach
    void closeLog(ThreeBrokerClusterExtension brokers) {
        done.set(true);
        await(log.close());
        brokers.cluster().brokers().forEach(brokers.cluster()::restart);
        brokers.cluster().awaitServing(ThreeBrokerClusterExtension.TIMEOUT);
    }

    @Test
    void losesNoAcknowledgedRecordWhenPartitionLeaderDies(ThreeBrokerClusterExtension brokers) throws Exception {
        KafkaCluster cluster = brokers.cluster();
        int other = 1 + cluster.controller() % 3;

        assertNothingIsLostWithout(other, brokers);
    }

    @Test
    void losesNoAcknowledgedRecordWhenActiveControllerDies(ThreeBrokerClusterExtension brokers) throws Exception {
        int leader = brokers.cluster().controller();

        assertNothingIsLostWithout(leader, brokers);

        assertThat(brokers.cluster().controller()).isNotEqualTo(leader);
    }

    private void assertNothingIsLostWithout(int broker, ThreeBrokerClusterExtension brokers)
            throws InterruptedException {
        awaitMore();
        brokers.cluster().kill(broker);
        awaitMore();
        brokers.cluster().restart(broker);
        brokers.cluster().awaitServing(ThreeBrokerClusterExtension.TIMEOUT);
        awaitMore();
        done.set(true);
        transactions.join();

        assertThat(read(brokers, Topic.DEAD_LETTERS)).containsAll(appended);
        assertThat(read(brokers, Topic.BATCHES)).containsAll(transacted);
    }

    /** Waits until both the plain and the transactional producers have written more records. */
    private void awaitMore() {
        int appends = appended.size() + MORE_APPENDED;
        int numbers = transacted.size() + MORE_TRANSACTED;
        until(() -> appended.size() >= appends && transacted.size() >= numbers);
    }

    /**
     * Appends numbered records through the event log as a member's service does, but as fast as possible. A failed
     * append is not retried; the next one uses a new number.
     */
    private void appendContinuously(int lane) {
        append(lane, NUMBERS.incrementAndGet()).onComplete(v -> {
            if (!done.get()) {
                appendContinuously(lane);
            }
        });
    }

    private Future<?> append(int lane, int number) {
        return log.append(Topic.DEAD_LETTERS, lane, "key", numbered(number))
                .onSuccess(position -> appended.add(number));
    }

    /**
     * Writes numbered records in Kafka transactions, as the validator's Kafka Streams application does. A record is
     * treated as acknowledged once its transaction is committed.
     */
    private void transactContinuously(ThreeBrokerClusterExtension brokers) {
        String id = ThreeBrokerClusterExtension.APPLICATION + "-" + NUMBERS.incrementAndGet();
        while (!done.get()) {
            try (var producer = brokers.producer(north(Component.VALIDATOR), Map.of("transactional.id", id))) {
                producer.initTransactions();
                while (!done.get()) {
                    List<Integer> numbers = List.of(NUMBERS.incrementAndGet(), NUMBERS.incrementAndGet());
                    transact(producer, numbers);
                    transacted.addAll(numbers);
                }
            } catch (KafkaException expected) { // Continue with a new producer, as Kafka Streams does.
            }
        }
    }

    private static void transact(KafkaProducer<byte[], byte[]> producer, List<Integer> numbers) {
        producer.beginTransaction();
        for (int number : numbers) {
            var _ = producer.send(
                    new ProducerRecord<>( // the future can be ignored: if the send fails, so does the commit
                            Topic.BATCHES.wire(),
                            number % ThreeBrokerClusterExtension.LANES,
                            new byte[] {'k'},
                            EventCodec.encode(numbered(number))));
        }
        producer.commitTransaction();
    }

    private static List<Event> numbered(int number) {
        return List.of(new ProposalExpired(ANY_CHANGE, Instant.ofEpochMilli(number)));
    }

    /**
     * Returns the unique numbers of all committed test records in the topic. Reads from the beginning, as the Kafka
     * superuser.
     */
    private static Set<Integer> read(ThreeBrokerClusterExtension brokers, Topic topic) {
        EventLog operatorLog =
                EventLog.open(brokers.vertx(), brokers.settings(KafkaCluster.OPERATOR), new SimpleMeterRegistry());
        Set<Integer> numbers = ConcurrentHashMap.newKeySet();
        var reader = await(operatorLog.readAll(
                "loss", TopicLane.all(Set.of(topic), ThreeBrokerClusterExtension.LANES), batch -> {
                    batch.events() // Ignore the other event types, which other tests write to the same brokers.
                            .filter(ProposalExpired.class::isInstance)
                            .forEach(event -> numbers.add(
                                    (int) ((ProposalExpired) event).deadline().toEpochMilli()));
                    return Future.succeededFuture();
                }));
        await(reader.caughtUp());
        await(reader.close());
        await(operatorLog.close());
        return numbers;
    }
}
