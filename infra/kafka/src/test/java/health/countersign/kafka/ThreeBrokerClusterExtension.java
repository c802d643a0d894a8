package health.countersign.kafka;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.access.AccessPlan;
import health.countersign.platform.access.AccessRights;
import health.countersign.platform.access.Principal;
import health.countersign.platform.access.Principal.Component;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topics;
import health.countersign.platform.settings.Settings;
import health.countersign.validator.MemberSigningFixture;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.function.Uncheck;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** A three-broker cluster with the topics and ACLs of five organizations, shared by all tests of a run. */
final class ThreeBrokerClusterExtension implements ParameterResolver, AutoCloseable {
    static final int LANES = 2;
    static final String APPLICATION = "countersign-validator";
    /**
     * The timeout for cluster operations in tests. An operation takes this long only if the cluster is broken or the
     * machine is heavily loaded.
     */
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    static final AccessPlan PLAN = AccessPlan.of(
            MemberSigningFixture.ALL.stream()
                    .flatMap(organization -> AccessPlan.ofOrganization(organization.value()))
                    .toList(),
            APPLICATION);

    private Path directory;
    private KafkaCluster cluster;
    private Vertx vertx;

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ThreeBrokerClusterExtension.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.create(ThreeBrokerClusterExtension.class))
                .computeIfAbsent(ThreeBrokerClusterExtension.class, key -> new ThreeBrokerClusterExtension().start());
    }

    private ThreeBrokerClusterExtension start() {
        directory = Uncheck.get(() -> Files.createTempDirectory("three-brokers"));
        vertx = Vertx.vertx();
        cluster = KafkaCluster.start(ClusterSettings.in(directory, 3));
        try {
            await(Topics.create(vertx, settings(KafkaCluster.OPERATOR), LANES));
            await(AccessRights.apply(vertx, settings(KafkaCluster.OPERATOR), PLAN, Set.of()));
            awaitAcls();
        } catch (RuntimeException | Error e) { // Kill the broker processes, which would otherwise outlive this JVM.
            cluster.brokers().forEach(cluster::kill);
            throw e;
        }
        return this;
    }

    /**
     * Waits until the ACLs are in effect. The controller and each broker apply them only after their creation was
     * acknowledged. The controller authorizes the creation of a topic, and a partition's leader the listing of its
     * offsets.
     */
    private void awaitAcls() {
        NewTopic own = new NewTopic(AccessPlan.subscriptions(MemberSigningFixture.NORTH.value()), 1, (short) 1);
        Map<TopicPartition, OffsetSpec> partitions = AccessPlan.reads(Component.NOTIFICATION).stream()
                .flatMap(topic -> IntStream.range(0, LANES).mapToObj(lane -> new TopicPartition(topic.wire(), lane)))
                .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
        try (Admin admin = Admin.create(cluster.properties(north(Component.NOTIFICATION)))) {
            Awaitility.await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                admin.createTopics(List.of(own), new CreateTopicsOptions().validateOnly(true))
                        .all()
                        .get();
                admin.listOffsets(partitions).all().get();
            });
        }
    }

    KafkaCluster cluster() {
        return cluster;
    }

    Path directory() {
        return directory;
    }

    Vertx vertx() {
        return vertx;
    }

    /** Returns the Kafka settings for a service that runs as this principal. */
    KafkaSettings settings(Principal principal) {
        return settingsWith(cluster.clientSettings(principal));
    }

    /** Returns the Kafka settings for a client with these transport properties. */
    KafkaSettings settingsWith(Map<String, String> transport) {
        return Settings.of(
                        KafkaSettings.class,
                        Map.of(
                                "bootstrap-servers",
                                cluster.bootstrapServers(),
                                "replication",
                                cluster.brokers().size()))
                .as(transport);
    }

    /** Creates a plain Kafka producer that bypasses our own code. */
    KafkaProducer<byte[], byte[]> producer(Principal principal, Map<String, Object> overrides) {
        Map<String, Object> config = new HashMap<>(cluster.properties(principal));
        config.put("max.block.ms", 30_000);
        config.put("max.request.size", KafkaSettings.MAX_MESSAGE_BYTES);
        config.putAll(overrides);
        return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    }

    static Principal north(Component component) {
        return new Principal(MemberSigningFixture.NORTH.value(), component);
    }

    /** Creates or checks the topics, as a service with these settings does at startup. */
    Future<?> createTopics(KafkaSettings settings) {
        return Topics.create(vertx, settings, LANES);
    }

    /** Waits for the future and returns its failure, or null if it succeeded. */
    static Throwable failure(Future<?> future) {
        return await(future.transform(done -> Future.succeededFuture(done.cause())));
    }

    @Override
    public void close() throws IOException {
        await(vertx.close());
        cluster.stop();
        assertThat(cluster.brokers()).noneMatch(cluster::isRunning);
        PathUtils.deleteDirectory(directory);
    }
}
