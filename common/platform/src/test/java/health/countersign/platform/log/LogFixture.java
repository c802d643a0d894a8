package health.countersign.platform.log;

import static health.countersign.processes.Eventually.await;

import health.countersign.domain.Event;
import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A real Kafka broker with our topics, and an event log connected to it. */
public final class LogFixture implements AutoCloseable {
    static final int LANES = 4;

    public final Vertx vertx = Vertx.vertx();
    final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    final EmbeddedBroker broker;
    public final KafkaSettings settings;
    final EventLog log;
    private final EventLog neighbor;
    private final List<EventConsumer> consumers = new ArrayList<>();

    public LogFixture(Path directory) {
        this(directory, EventLog::open, false);
    }

    /**
     * Starts the broker, and simulates a second service in the same process. That service consumes all topics, and its
     * event log comes from the same factory as the event log under test.
     */
    public static LogFixture withNeighbor(Path directory, EventLogFactory logs) {
        return new LogFixture(directory, logs, true);
    }

    private LogFixture(Path directory, EventLogFactory logs, boolean neighborConsumes) {
        broker = EmbeddedBroker.start(BrokerSettings.in(directory));
        settings = KafkaSettings.at(broker.bootstrapServers());
        log = logs.open(vertx, settings, metrics);
        neighbor = logs.open(vertx, settings, new SimpleMeterRegistry());
        await(Topics.create(vertx, settings, LANES));
        if (neighborConsumes) {
            consumers.add(
                    await(neighbor.consume("neighbour", Set.of(Topic.values()), poll -> Future.succeededFuture())));
        }
    }

    EventConsumer consume(String group, Topic topic, LaneHandler handler) {
        EventConsumer consumer = await(log.consume(group, Set.of(topic), handler));
        consumers.add(consumer);
        return consumer;
    }

    void close(EventConsumer consumer) {
        consumers.remove(consumer);
        await(consumer.close());
    }

    /**
     * Appends events for one card, numbered from {@code first} to {@code last} inclusive, and waits until all of them
     * have been appended.
     */
    public void append(Topic topic, int lane, int card, long first, long last) {
        List<Future<Position>> appends = LongStream.rangeClosed(first, last)
                .mapToObj(number -> append(topic, lane, SampleEvents.event(card, number)))
                .toList();
        await(Future.all(appends));
    }

    Future<Position> append(Topic topic, int lane, List<Event> events) {
        return log.append(topic, lane, "key", events);
    }

    /** Sets a topic property, as an operator would. */
    Future<Void> setTopicConfig(Topic topic, String name, String value) {
        return vertx.executeBlocking(() -> {
            try (Admin admin = Admin.create(settings.common())) {
                var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.wire());
                var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
                admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                        .all()
                        .get();
                return null;
            }
        });
    }

    /** Returns the topic's effective configuration, by Kafka property name. */
    Future<Map<String, String>> topicConfig(Topic topic) {
        return vertx.executeBlocking(() -> {
            try (Admin admin = Admin.create(settings.common())) {
                var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.wire());
                return admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
                        .filter(entry -> entry.value() != null)
                        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
            }
        });
    }

    /** Returns the group's committed offset for a lane, or -1 if there is none. */
    long committed(String group, TopicLane lane) {
        try (var kafka =
                new KafkaConsumer<>(settings.consumer(group), new StringDeserializer(), new StringDeserializer())) {
            var offset = kafka.committed(Set.of(lane.partition())).get(lane.partition());
            return offset == null ? -1 : offset.offset();
        }
    }

    /**
     * Closes the broker even if other steps fail, because Kafka halts the JVM if a running broker's data directory is
     * deleted.
     */
    @Override
    public void close() {
        try (broker) {
            consumers.forEach(consumer -> await(consumer.close()));
            await(log.close());
            await(neighbor.close());
            await(vertx.close());
        }
    }
}
