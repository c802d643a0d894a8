package health.countersign.platform.log;

import health.countersign.domain.Event;
import health.countersign.platform.operations.WallClock;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.kafka.client.consumer.KafkaReadStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/**
 * The Kafka event log that all organizations share. Clients can append to it, consume it in a group, or read it
 * independently.
 */
public final class EventLog {
    /** The maximum size of an encoded record value. Larger content must be sent as an attachment. */
    public static final int MAX_RECORD_BYTES = 900 * 1024;

    /**
     * The Kafka topics whose records carry the sender's current time in a header. With that header, a decision such as
     * whether a change has expired does not have to rely on the broker's clock alone.
     */
    private static final Set<String> SENDER_TIMED_TOPICS = Set.of(Topic.PROPOSALS.wire(), Topic.ANSWERS.wire());

    private static final int GROUP_QUERY_MILLIS = 5_000;

    private final Vertx vertx;
    private final KafkaSettings settings;
    private final EventLogReaderMetrics metrics;
    private final KafkaAccessDenialTracker authorizationMonitor;
    private final BrokerHealthCheck brokers;
    private final EventProducer producer;
    private final Function<Map<String, Object>, EventDecodingConsumer> consumers;
    private final Supplier<Future<Void>> closing;

    private EventLog(
            Vertx vertx,
            KafkaSettings settings,
            EventLogReaderMetrics metrics,
            EventProducer producer,
            Function<Map<String, Object>, EventDecodingConsumer> consumers,
            Supplier<Future<Void>> closing) {
        this.vertx = vertx;
        this.settings = settings;
        this.metrics = metrics;
        this.authorizationMonitor = new KafkaAccessDenialTracker(settings);
        this.brokers = new BrokerHealthCheck(vertx, settings);
        this.producer = producer;
        this.consumers = consumers;
        this.closing = closing;
    }

    /**
     * Opens the event log with an idempotent Kafka producer that waits for acknowledgments from all replicas. Opening
     * the log sends nothing to the brokers.
     */
    public static EventLog open(Vertx vertx, KafkaSettings settings, MeterRegistry registry) {
        EventProducer producer = new EventProducer(vertx, settings);
        return withClients(
                vertx,
                settings,
                registry,
                producer,
                config -> new EventDecodingConsumer(config, settings.gather()),
                producer::close);
    }

    /**
     * Opens the event log with Kafka clients that the caller supplies.
     *
     * @param consumers creates a consumer from a Kafka configuration
     * @param closing the action that releases the producer when the log is closed
     */
    public static EventLog withClients(
            Vertx vertx,
            KafkaSettings settings,
            MeterRegistry registry,
            EventProducer producer,
            Function<Map<String, Object>, EventDecodingConsumer> consumers,
            Supplier<Future<Void>> closing) {
        return new EventLog(vertx, settings, new EventLogReaderMetrics(registry), producer, consumers, closing);
    }

    /**
     * Appends events as one record. Within a lane, records are appended in call order.
     *
     * @return the record's position, once it is durable. Fails with {@link RecordTooLargeException}, or with {@link
     *     AppendFailedException} if it is unknown whether the record was stored.
     */
    public Future<Position> append(Topic topic, int lane, String key, List<Event> events) {
        return append(topic, lane, key, EventCodec.encode(events), events);
    }

    /** Appends events as one record and returns the broker's append time. */
    public Future<Instant> appendTime(Topic topic, int lane, String key, List<Event> events) {
        return produce(new ProducerRecord<>(topic.wire(), lane, key, EventCodec.encode(events)))
                .map(metadata -> Instant.ofEpochMilli(metadata.timestamp()));
    }

    /**
     * Estimates the current time on the clock of the Kafka broker that accepted the last record from this log. Returns
     * a time far in the past if no record has been accepted yet.
     */
    public Instant brokerTime() {
        return brokers.brokerTime();
    }

    /**
     * Appends bytes from {@link EventCodec#encode}, with the same guarantees as {@link #append(Topic, int, String,
     * List)}.
     */
    public Future<Position> append(Topic topic, int lane, String key, byte[] encoded) {
        return append(topic, lane, key, encoded, List.of());
    }

    private Future<Position> append(Topic topic, int lane, String key, byte[] encoded, List<Event> events) {
        if (encoded.length > MAX_RECORD_BYTES) {
            return Future.failedFuture(new RecordTooLargeException(encoded.length));
        }
        ProducerRecord<String, byte[]> record = new ProducerRecord<>(topic.wire(), lane, key, encoded);
        ChangeTimeHeader.write(record.headers(), events);
        return send(record);
    }

    /** Appends the events in order. If they do not fit into one Kafka record, they are split across several records. */
    public Future<Void> appendAll(Topic topic, int lane, String key, List<Event> events) {
        return Future.join(EventCodec.encodeAll(events).stream()
                        .map(record -> append(topic, lane, key, record, events))
                        .toList())
                .mapEmpty();
    }

    /**
     * Joins a consumer group for these topics. Processing starts at the group's committed offsets, or else at the
     * oldest record.
     */
    public Future<EventConsumer> consume(String group, Set<Topic> topics, LaneHandler handler) {
        return runOn(vertx.getOrCreateContext(), () -> {
            EventDecodingConsumer kafka = consumers.apply(settings.consumer(group));
            notifyOnTruncation(kafka, handler::onTruncated);
            metrics.register(group, topics);
            RecordErrorHandler errorHandler = new RecordErrorHandler(group, metrics, Optional.of(this));
            return new EventConsumer(
                            vertx,
                            kafka,
                            settings,
                            lane -> new PartitionWorker(lane, handler, errorHandler, vertx),
                            authorizationMonitor)
                    .start(topics);
        });
    }

    /** Returns the number of consumers in a consumer group. The future fails if Kafka does not respond in time. */
    public Future<Integer> groupSize(String group) {
        DescribeConsumerGroupsOptions options = new DescribeConsumerGroupsOptions().timeoutMs(GROUP_QUERY_MILLIS);
        return KafkaAdmin.with(
                        vertx,
                        settings,
                        admin -> admin.call(client -> client.describeConsumerGroups(List.of(group), options)
                                .all()))
                .map(groups -> groups.get(group).members().size())
                .recover(failure -> failure instanceof GroupIdNotFoundException
                        ? Future.succeededFuture(0)
                        : Future.failedFuture(failure));
    }

    /**
     * Reads lanes without a consumer group, starting at the given offsets and continuing with new records.
     *
     * @param name the reader's name in logs and metrics
     * @return the reader; fails with {@link PositionsLostException} if the log no longer has one of the positions
     */
    public Future<EventReader> read(String name, Map<TopicLane, Long> from, LaneHandler handler) {
        Map<TopicLane, Optional<Long>> starts = new HashMap<>();
        from.forEach((lane, offset) -> starts.put(lane, Optional.of(offset)));
        return reader(name, starts, handler);
    }

    /** Reads lanes like {@link #read}, but starts each lane at its oldest record. */
    public Future<EventReader> readAll(String name, Set<TopicLane> lanes, LaneHandler handler) {
        Map<TopicLane, Optional<Long>> starts = new HashMap<>();
        lanes.forEach(lane -> starts.put(lane, Optional.empty()));
        return reader(name, starts, handler);
    }

    /** Returns the current offset range of each lane. */
    public Future<Map<TopicLane, OffsetRange>> bounds(Set<TopicLane> lanes) {
        return query(lanes, stream -> EventReader.bounds(stream, lanes));
    }

    /** Returns the append time of the oldest record in each lane. Empty lanes are omitted. */
    public Future<Map<TopicLane, Instant>> oldestTimestamps(Set<TopicLane> lanes) {
        return query(lanes, stream -> EventReader.oldestTimestamps(stream, lanes));
    }

    /**
     * Returns a view of this event log for nonessential writes. A failed write through the view does not make the
     * {@link #available} health check fail. The view shares this log's Kafka producer, so it stops working when this
     * log is closed.
     */
    public EventLog optionalView() {
        return new EventLog(vertx, settings, metrics, producer, consumers, Future::succeededFuture);
    }

    /** Returns the id of the Kafka cluster, as its brokers report it. Fails if the brokers do not respond. */
    public Future<String> clusterId() {
        return KafkaAdmin.with(
                vertx,
                settings,
                admin -> admin.call(kafka -> kafka.describeCluster().clusterId()));
    }

    /** Returns whether the topic exists and this client may read and write it. Fails if the brokers do not respond. */
    public Future<Boolean> canReadAndWrite(Topic topic) {
        return Topics.allows(vertx, settings, topic, Set.of(AclOperation.READ, AclOperation.WRITE));
    }

    /** Returns whether the topic exists and this client may read it. Fails if the brokers do not respond. */
    public Future<Boolean> canRead(Topic topic) {
        return Topics.allows(vertx, settings, topic, Set.of(AclOperation.READ));
    }

    /**
     * Returns, for each lane, the offset of the first record appended after the given time. If a lane has no such
     * record, returns its end offset.
     */
    public Future<Map<TopicLane, Long>> offsetsAfter(Set<TopicLane> lanes, Instant time) {
        return query(lanes, stream -> EventReader.offsetsAfter(stream, lanes, time));
    }

    /**
     * Checks that Kafka is usable. The future fails if Kafka does not respond, does not accept records, or denies this
     * process access.
     */
    public Future<Void> available() {
        return authorizationMonitor.check().compose(v -> brokers.check());
    }

    /** Waits for pending appends and closes the log. Callers must close the consumers and readers that they opened. */
    public Future<Void> close() {
        return closing.get().eventually(() -> vertx.executeBlocking(brokers::close));
    }

    Future<Position> send(ProducerRecord<String, byte[]> record) {
        TopicLane lane = lane(record);
        return produce(record).map(metadata -> lane.at(metadata.offset()));
    }

    private Future<RecordMetadata> produce(ProducerRecord<String, byte[]> record) {
        if (SENDER_TIMED_TOPICS.contains(record.topic())) {
            SenderTimeHeader.write(record.headers(), WallClock.system().instant());
        }
        return producer.send(record).onSuccess(this::onAppended).recover(failure -> {
            authorizationMonitor.recordFailure(failure);
            brokers.recordFailure();
            return Future.failedFuture(new AppendFailedException(lane(record), failure));
        });
    }

    private void onAppended(RecordMetadata metadata) {
        authorizationMonitor.recordSuccess();
        brokers.recordSuccess(Instant.ofEpochMilli(metadata.timestamp()));
    }

    private static TopicLane lane(ProducerRecord<String, byte[]> record) {
        return new TopicLane(Topic.of(record.topic()).orElseThrow(), record.partition());
    }

    private Future<EventReader> reader(String name, Map<TopicLane, Optional<Long>> from, LaneHandler handler) {
        metrics.register(name, from.keySet().stream().map(TopicLane::topic).toList());
        RecordErrorHandler errorHandler = new RecordErrorHandler(name, metrics, Optional.empty());
        return runOn(vertx.getOrCreateContext(), () -> {
            EventDecodingConsumer kafka = consumers.apply(settings.reader());
            EventReader reader = new EventReader(
                    vertx,
                    kafka,
                    lane -> new PartitionWorker(lane, handler, errorHandler, vertx),
                    authorizationMonitor);
            notifyOnTruncation(kafka, (lane, end) -> {
                reader.onTruncated(lane, end);
                handler.onTruncated(lane, end);
            });
            return reader.start(from);
        });
    }

    private void notifyOnTruncation(EventDecodingConsumer kafka, BiConsumer<TopicLane, Long> listener) {
        Context context = vertx.getOrCreateContext();
        kafka.resumeAfterTruncation(lost -> context.runOnContext(
                v -> lost.forEach((partition, end) -> listener.accept(TopicLane.of(partition), end))));
    }

    /** Runs a query on a temporary consumer. */
    private <T> Future<T> query(Set<TopicLane> lanes, Function<KafkaReadStream<?, ?>, Future<T>> operation) {
        return runOn(vertx.getOrCreateContext(), () -> {
            var stream = KafkaReadStream.create(vertx, new EventDecodingConsumer(settings.reader(), settings.gather()));
            // Assign the partitions, because the consumer logs a warning when it gets offsets of unassigned ones.
            return stream.assign(TopicLane.partitions(lanes))
                    .compose(assigned -> operation.apply(stream))
                    .eventually(stream::close);
        });
    }

    /** Runs asynchronous work on the given Vert.x context and returns its result. */
    static <T> Future<T> runOn(Context context, Supplier<Future<T>> work) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(
                v -> Future.succeededFuture().compose(w -> work.get()).onComplete(promise));
        return promise.future();
    }
}
