package health.countersign.validator.stream;

import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.settings.Default;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.streams.StreamsConfig;

/**
 * The Kafka Streams settings of the lane processors.
 *
 * @param directory the directory for this process's local copy of the lane state; losing its contents does no harm
 * @param application the application id, which must be the same for all validators of a consortium
 * @param threads the maximum number of lanes that are processed in parallel
 * @param standbys the number of standby replicas of each lane's state on other processes
 * @param commit how long a published event may wait for the commit of its Kafka transaction, before which consumers
 *     cannot see it. An event that carries a batch of changes is committed at once.
 * @param session how long it takes until the lanes of a dead process are reassigned
 */
public record StreamsSettings(
        Path directory,
        @Default(APPLICATION) String application,
        @Default("4") int threads,
        @Default("1") int standbys,
        @Default("100ms") Duration commit,
        @Default("6s") Duration session) {
    /** The default application id. It is the prefix of the validators' consumer groups and internal topics. */
    public static final String APPLICATION = "countersign-validator";

    private static final int COMMITS_PER_SESSION = 6;
    private static final long CACHE_BYTES = 32L * 1024 * 1024;

    /** The name of a setting whose constant in {@link StreamsConfig} is deprecated. */
    private static final String GLOBAL_EXCEPTION_HANDLER = "processing.exception.handler.global.enabled";

    public StreamsSettings {
        if (threads < 1) {
            throw new IllegalArgumentException("'threads' must be at least 1");
        }
        if (standbys < 0) {
            throw new IllegalArgumentException("the number of standby replicas ('standbys') must not be negative");
        }
        if (commit.toMillis() < 1) {
            throw new IllegalArgumentException("the commit interval ('commit') must be at least 1ms");
        }
        if (session.toMillis() < 1_000) {
            throw new IllegalArgumentException("the Kafka session timeout ('session') must be at least 1s");
        }
    }

    /**
     * Returns a copy with at most one thread for each lane, and for each processor. Each thread has its own Kafka
     * clients, and only the lanes of one thread share their requests and transactions.
     */
    public StreamsSettings limitThreads(int lanes, int processors) {
        return new StreamsSettings(
                directory, application, Math.min(threads, Math.min(lanes, processors)), standbys, commit, session);
    }

    /** Returns the Kafka Streams configuration for the given cluster. */
    Properties properties(KafkaSettings kafka) {
        Properties properties = new Properties();
        properties.putAll(kafka.common());
        properties.put(StreamsConfig.APPLICATION_ID_CONFIG, application);
        properties.put(StreamsConfig.STATE_DIR_CONFIG, directory.toString());
        properties.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        properties.put(StreamsConfig.NUM_STREAM_THREADS_CONFIG, threads);
        properties.put(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG, standbys);
        properties.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, kafka.replication());
        kafka.minInSyncReplicas()
                .ifPresent(replicas -> properties.put(StreamsConfig.topicPrefix("min.insync.replicas"), replicas));
        properties.put(CommitScheduler.MAX_DELAY_CONFIG, commit.toMillis());
        // The lanes request the commits for their output. The periodic ones only save the offsets and the state.
        properties.put(
                StreamsConfig.COMMIT_INTERVAL_MS_CONFIG,
                Math.max(commit.toMillis(), session.toMillis() / COMMITS_PER_SESSION));
        // Set the size of the state store cache. The cache merges repeated updates of a key into one write per commit.
        // It does not delay published events.
        properties.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, CACHE_BYTES);
        // Let each poll block for up to half the commit delay, to avoid frequent empty polls. Records are not
        // delayed, because a poll returns as soon as one arrives. At worst, a blocked poll delays a Kafka commit.
        properties.put(StreamsConfig.POLL_MS_CONFIG, Math.max(1, commit.toMillis() / 2));
        // Process the records of all input topics in order of append time, but do not wait for a topic that has no new
        // records on the broker.
        properties.put(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG, 0L);
        properties.put(StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG, RocksDbWriteBufferConfig.class);
        properties.put(StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG, 60_000L);
        // Opt in to the behavior of Kafka 5, or Kafka Streams warns at every start. The setting affects only global
        // stores, which the validator does not have. The task assignor checks the consumer's copy of the settings.
        properties.put(GLOBAL_EXCEPTION_HANDLER, true);
        properties.put(main(GLOBAL_EXCEPTION_HANDLER), true);
        consumer(properties);
        producer(properties);
        return properties;
    }

    private void consumer(Properties properties) {
        properties.put(main(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG), (int) session.toMillis());
        properties.put(main(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG), (int) (session.toMillis() / 4));
        // With a reset policy, the consumer also handles a log truncation: it resumes at the first lost offset, and
        // throws no exception. The lane state does not have to be rebuilt afterward (ADR 6).
        properties.put(StreamsConfig.consumerPrefix(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG), "earliest");
        properties.put(StreamsConfig.consumerPrefix(ConsumerConfig.FETCH_MIN_BYTES_CONFIG), 1);
        properties.put(
                StreamsConfig.consumerPrefix(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG),
                KafkaSettings.FETCH_BYTES);
        properties.put(
                StreamsConfig.consumerPrefix(ConsumerConfig.FETCH_MAX_BYTES_CONFIG), KafkaSettings.BROKER_FETCH_BYTES);
    }

    private void producer(Properties properties) {
        properties.put(StreamsConfig.producerPrefix(ProducerConfig.LINGER_MS_CONFIG), 2);
        properties.put(StreamsConfig.producerPrefix(ProducerConfig.BATCH_SIZE_CONFIG), 128 * 1024);
        properties.put(StreamsConfig.producerPrefix(ProducerConfig.COMPRESSION_TYPE_CONFIG), "none");
        properties.put(
                StreamsConfig.producerPrefix(ProducerConfig.MAX_REQUEST_SIZE_CONFIG), KafkaSettings.MAX_MESSAGE_BYTES);
        // Send one request at a time, because brokers reject any further requests from a new producer until its first
        // request has completed.
        properties.put(StreamsConfig.producerPrefix(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION), 1);
        // Use the session timeout as the transaction timeout. If a process dies with an open Kafka transaction,
        // consumers cannot see later records until that transaction times out, so this setting limits their delay.
        properties.put(
                StreamsConfig.producerPrefix(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG), (int) session.toMillis());
    }

    private static String main(String name) {
        return StreamsConfig.mainConsumerPrefix(name);
    }
}
