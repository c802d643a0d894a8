package health.countersign.platform.log;

import health.countersign.platform.operations.FatalErrorHandler;
import health.countersign.platform.operations.WallClock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A Kafka consumer that decodes records into events. If its group has no valid offset for a lane, it starts at the
 * lane's oldest record.
 *
 * <p>Vert.x swallows an {@code Error} thrown by a poll, such as {@code OutOfMemoryError}, and silently stops consuming.
 * This class therefore passes such errors to the uncaught exception handler.
 */
public class EventDecodingConsumer extends DelayedPollConsumer<String, RawAndDecodedRecord.Decoded> {
    /**
     * The timeout for committing offsets. Kafka's defaults (60 s to commit, 30 s to close) would delay shutdown too
     * long while no broker is available.
     */
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    /** The lanes whose partitions were read to the end in one Kafka poll, and the time at which that poll started. */
    record CaughtUpLanes(Set<TopicPartition> lanes, Instant time) {}

    private final boolean inGroup;
    private volatile Optional<CaughtUpLanes> caughtUp = Optional.empty();

    public EventDecodingConsumer(Map<String, Object> config, Duration gather) {
        this(config, gather, new EventCodec.Deserializer());
    }

    EventDecodingConsumer(
            Map<String, Object> config, Duration gather, Deserializer<RawAndDecodedRecord.Decoded> values) {
        super(withoutReset(config), new StringDeserializer(), values, gather);
        this.inGroup = config.containsKey(ConsumerConfig.GROUP_ID_CONFIG);
    }

    /**
     * Returns a copy of the configuration with {@code auto.offset.reset} set to {@code none}. With any other value, the
     * consumer would silently move its position back when a partition loses its latest records (log truncation).
     */
    private static Map<String, Object> withoutReset(Map<String, Object> config) {
        Map<String, Object> own = new HashMap<>(config);
        own.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        return own;
    }

    @Override
    public final ConsumerRecords<String, RawAndDecodedRecord.Decoded> poll(Duration timeout) {
        try {
            Instant startedAt = WallClock.system().instant();
            ConsumerRecords<String, RawAndDecodedRecord.Decoded> records = pollRecords(timeout);
            if (caughtUp.isPresent()) {
                Set<TopicPartition> lanes = new HashSet<>(assignment());
                lanes.removeIf(lane -> !isAtEnd(lane));
                caughtUp = Optional.of(new CaughtUpLanes(lanes, startedAt));
            }
            return records;
        } catch (InvalidOffsetException unknown) {
            if (!inGroup) {
                throw unknown;
            }
            Set<TopicPartition> lanes = new HashSet<>(assignment());
            lanes.retainAll(unknown.partitions());
            seekToBeginning(lanes);
            return ConsumerRecords.empty();
        } catch (Error error) {
            FatalErrorHandler.escalate(error);
            throw new KafkaException("Kafka poll failed with " + error, error);
        }
    }

    /**
     * Returns the lanes that the last Kafka poll read to the end. The consumer starts tracking this only when the
     * method is first called, so the first call returns no lanes. This method is thread-safe.
     */
    final CaughtUpLanes caughtUpLanes() {
        if (caughtUp.isEmpty()) {
            caughtUp = Optional.of(new CaughtUpLanes(Set.of(), Instant.EPOCH));
        }
        return caughtUp.get();
    }

    /**
     * Returns whether the last fetch reached the end of the lane's partition; false if that is unknown. This method
     * runs during a poll and never throws, because an exception would discard the polled records.
     */
    protected boolean isAtEnd(TopicPartition lane) {
        try {
            return currentLag(lane).orElse(1) <= 0;
        } catch (KafkaException unknown) {
            return false;
        }
    }

    /** Fetches the records for one poll. */
    protected ConsumerRecords<String, RawAndDecodedRecord.Decoded> pollRecords(Duration timeout) {
        return super.poll(timeout);
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        commitSync(offsets, COMMIT_TIMEOUT);
    }

    @Override
    public void close() {
        close(CloseOptions.timeout(CLOSE_TIMEOUT));
    }
}
