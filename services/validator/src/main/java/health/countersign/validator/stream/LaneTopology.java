package health.countersign.validator.stream;

import health.countersign.domain.Consortium;
import health.countersign.domain.LaneState;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.EpochRegistry;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topic;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.state.Stores;

/**
 * The Kafka Streams topology: four source topics, one processor and store per lane, and three sink topics. A lane has
 * the same partition number in every topic.
 */
public final class LaneTopology {
    static final String STORE = "lane";
    static final String OUTCOMES = "outcomes";
    static final String BATCHES = "batches";
    static final String DEAD_LETTERS = "dead-letters";

    private static final String PROCESSOR = "book";
    /**
     * How long the changelog topic retains Kafka tombstones, the records that mark deleted keys. A restarted validator
     * needs the tombstones that it missed to update its local state. To be safe, a validator discards that state if it
     * was down for at least half of this time. The value is chosen so that the state survives a weekend of downtime.
     */
    private static final Duration TOMBSTONE_RETENTION = Duration.ofDays(7);

    private LaneTopology() {}

    /**
     * Builds the topology for a consortium.
     *
     * @param ledger returns the state of the lane with the given number, as read from the ledger so far. It may be
     *     called from any thread.
     * @param epochs the versions of the consortium document that this process has read from the ledger
     */
    public static Topology of(
            Consortium consortium,
            SignatureVerifier verifier,
            BatchPacingSettings pace,
            LaneMetrics metrics,
            IntFunction<LaneState> ledger,
            EpochRegistry epochs) {
        Topology topology = new Topology();
        String[] sources = {"heard-proposals", "heard-answers", "heard-seals", "heard-outcomes"};
        Topic[] topics = {Topic.PROPOSALS, Topic.ANSWERS, Topic.SEALS, Topic.OUTCOMES};
        for (int i = 0; i < sources.length; i++) {
            topology.addSource(sources[i], new ByteArrayDeserializer(), new ByteArrayDeserializer(), topics[i].wire());
        }
        topology.addProcessor(
                PROCESSOR, () -> new LaneProcessor(consortium, verifier, pace, metrics, ledger, epochs), sources);
        topology.addStateStore(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore(STORE), Serdes.String(), Serdes.ByteArray())
                        .withCachingEnabled()
                        .withLoggingEnabled(Map.of(
                                "max.message.bytes",
                                String.valueOf(KafkaSettings.MAX_MESSAGE_BYTES),
                                "compression.type",
                                "uncompressed",
                                LocalStateFreshnessCheck.DELETE_RETENTION_CONFIG,
                                String.valueOf(TOMBSTONE_RETENTION.toMillis()))),
                PROCESSOR);
        sink(topology, OUTCOMES, Topic.OUTCOMES);
        sink(topology, BATCHES, Topic.BATCHES);
        sink(topology, DEAD_LETTERS, Topic.DEAD_LETTERS);
        return topology;
    }

    // Kafka 4.4 deprecates the partitioner's only abstract method, which every implementation still needs.
    @SuppressWarnings("removal")
    private static void sink(Topology topology, String name, Topic topic) {
        StreamPartitioner<byte[], byte[]> ownLane = (wire, key, value, partitions) ->
                Optional.of(Set.of(Integer.valueOf(new String(key, StandardCharsets.US_ASCII))));
        topology.addSink(name, topic.wire(), new ByteArraySerializer(), new ByteArraySerializer(), ownLane, PROCESSOR);
    }
}
