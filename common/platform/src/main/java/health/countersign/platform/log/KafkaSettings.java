package health.countersign.platform.log;

import health.countersign.platform.operations.KafkaWorkReporter;
import health.countersign.platform.settings.Default;
import health.countersign.platform.settings.Secret;
import health.countersign.platform.settings.Settings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.metrics.JmxReporter;

/**
 * Settings for the connection to Kafka.
 *
 * @param bootstrapServers the {@code host:port} addresses of one or more brokers
 * @param replication the replication factor; -1 uses the brokers' default
 * @param retention how long topics with limited retention keep their records
 * @param linger how long the producer waits for more records to batch
 * @param fetchWait how long a broker may delay an empty fetch response; it responds at once if it has records
 * @param gather the minimum time between two polls that return records; records that arrive meanwhile are processed
 *     together
 * @param commitInterval how often a consumer commits offsets; this much work may be redelivered after a crash
 * @param deliveryTimeout the time after which an unconfirmed append fails
 * @param client additional Kafka client properties, for transport and authentication only. They may include passwords,
 *     so none of them is ever printed.
 * @param allowPlaintext whether brokers on other machines may be used without TLS
 */
public record KafkaSettings(
        List<String> bootstrapServers,
        @Default("-1") int replication,
        @Default("30d") Duration retention,
        @Default("2ms") Duration linger,
        @Default("500ms") Duration fetchWait,
        @Default("25ms") Duration gather,
        @Default("1s") Duration commitInterval,
        @Default("30s") Duration deliveryTimeout,
        Map<String, Secret> client,
        @Default("false") boolean allowPlaintext) {
    /**
     * The maximum size of a Kafka message, in bytes. It covers our largest record value, plus the key, the headers and
     * a safety margin. Brokers must be configured to accept messages of this size.
     */
    public static final int MAX_MESSAGE_BYTES = 1_400_000;

    /**
     * The maximum number of bytes to fetch from one partition at a time. It applies to clients and to replication
     * between brokers, and is large enough for the largest record.
     */
    public static final int FETCH_BYTES = 2 * 1024 * 1024;

    /** The maximum size of a fetch response from one broker, in bytes. This limit replaces Kafka's default of 50 MB. */
    public static final int BROKER_FETCH_BYTES = 2 * FETCH_BYTES;

    /** The two ways to connect to a broker on another machine, for error messages. */
    static final String PLAINTEXT_REMEDY = "Set 'security.protocol: SSL' and the certificates under 'kafka.client'."
            + " On a network that you trust, set 'kafka.allow-plaintext: true' instead";

    private static final Set<String> TRANSPORT = Set.of("security", "ssl", "sasl", "client");

    public KafkaSettings {
        bootstrapServers = List.copyOf(bootstrapServers);
        client = Map.copyOf(client);
        if (bootstrapServers.isEmpty()) {
            throw new IllegalArgumentException("must set 'bootstrap-servers' to the host:port of at least one broker");
        }
        if (!client.keySet().stream().allMatch(name -> TRANSPORT.contains(name.split("\\.", 2)[0]))) {
            throw new IllegalArgumentException(
                    "must have only transport and authentication properties under 'client'. Their names"
                            + " match security.*, ssl.*, sasl.* or client.*");
        }
        if (!allowPlaintext && !KafkaTransport.usesTls(client) && !KafkaTransport.areOnLoopback(bootstrapServers)) {
            throw new IllegalArgumentException("must use TLS for brokers on other machines. " + PLAINTEXT_REMEDY);
        }
    }

    /** Returns default settings for these comma-separated loopback addresses of brokers. */
    public static KafkaSettings at(String bootstrapServers) {
        return Settings.of(KafkaSettings.class, Map.of("bootstrap-servers", bootstrapServers));
    }

    /**
     * Returns the {@code min.insync.replicas} value: one less than the replication factor, but at least one. With three
     * or more replicas, one broker can then fail without losing acknowledged records or blocking writes. Returns empty
     * if the brokers' default replication factor is used.
     */
    public Optional<Integer> minInSyncReplicas() {
        return replication > 0 ? Optional.of(Math.max(1, replication - 1)) : Optional.empty();
    }

    /**
     * Returns a copy that connects with the given transport and authentication properties instead of the current ones.
     */
    public KafkaSettings as(Map<String, String> transport) {
        Map<String, Secret> secret = new HashMap<>();
        transport.forEach((name, value) -> secret.put(name, new Secret(value)));
        return new KafkaSettings(
                bootstrapServers,
                replication,
                retention,
                linger,
                fetchWait,
                gather,
                commitInterval,
                deliveryTimeout,
                secret,
                allowPlaintext);
    }

    /** Returns the configuration that all clients share. Other modules use it as the base for their own clients. */
    public Map<String, Object> common() {
        Map<String, Object> config = new HashMap<>();
        client.forEach((name, value) -> config.put(name, value.reveal()));
        if (client.keySet().stream().anyMatch(name -> name.startsWith("ssl."))) {
            config.putIfAbsent("ssl.engine.factory.class", ReloadingSslEngineFactory.class);
        }
        config.put("bootstrap.servers", String.join(",", bootstrapServers));
        config.put("reconnect.backoff.max.ms", 1_000);
        config.put("metric.reporters", JmxReporter.class.getName() + "," + KafkaWorkReporter.class.getName());
        return config;
    }

    /** Returns the configuration of an idempotent producer that waits for acknowledgments from all replicas. */
    public Map<String, Object> producer() {
        Map<String, Object> config = common();
        config.put("acks", "all");
        config.put("enable.idempotence", true);
        // Allow only one request in flight, to keep records in order. Otherwise, if a partition briefly has no leader,
        // the producer's second batch can overtake its first. A broker that has not seen this producer before accepts
        // the second batch, because it cannot tell that one is missing. It then rejects every retry of the first batch
        // as out of order, until the send times out.
        config.put("max.in.flight.requests.per.connection", 1);
        config.put("linger.ms", linger.toMillis());
        config.put("batch.size", 128 * 1024);
        // Disable compression, so that readers can limit the memory that a record needs. A compressed record could
        // expand to many times its size.
        config.put("compression.type", "none");
        config.put("max.request.size", MAX_MESSAGE_BYTES);
        config.put("max.block.ms", deliveryTimeout.toMillis());
        config.put("request.timeout.ms", (int)
                Math.min(10_000, deliveryTimeout.minus(linger).toMillis()));
        config.put("delivery.timeout.ms", (int) deliveryTimeout.toMillis());
        return config;
    }

    /** Returns the configuration of a consumer without a group, whose caller manages the positions. */
    public Map<String, Object> reader() {
        Map<String, Object> config = common();
        config.put("isolation.level", "read_committed");
        config.put("enable.auto.commit", false);
        config.put("auto.offset.reset", "none");
        config.put("allow.auto.create.topics", false);
        config.put("fetch.min.bytes", 1);
        config.put("fetch.max.wait.ms", (int) fetchWait.toMillis());
        config.put("max.partition.fetch.bytes", FETCH_BYTES);
        config.put("fetch.max.bytes", BROKER_FETCH_BYTES);
        // Let one poll return all fetched records. Records that stayed in the consumer's buffer would delay newer ones,
        // because the consumer does not fetch from a partition again until it has delivered that partition's buffered
        // records.
        config.put("max.poll.records", 10_000);
        return config;
    }

    /** Returns the Kafka configuration for a consumer in the given consumer group. */
    public Map<String, Object> consumer(String group) {
        Map<String, Object> config = reader();
        config.put("group.id", group);
        config.put("auto.offset.reset", "earliest");
        config.put("partition.assignment.strategy", "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
        config.put("session.timeout.ms", 10_000);
        config.put("heartbeat.interval.ms", 1_000);
        return config;
    }
}
