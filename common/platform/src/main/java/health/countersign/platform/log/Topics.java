package health.countersign.platform.log;

import health.countersign.network.Loopback;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates missing topics, and fails if existing topics are misconfigured. */
public final class Topics {
    private static final Logger LOG = LoggerFactory.getLogger(Topics.class);

    private final KafkaAdmin admin;
    private final List<TopicSpec> plan;

    private Topics(KafkaAdmin admin, List<TopicSpec> plan) {
        this.admin = admin;
        this.plan = plan;
    }

    /**
     * Creates every missing {@link Topic} with one partition per lane and with broker timestamps. Checks existing
     * topics, and corrects their compression and size-based retention if needed. Several processes can call this method
     * concurrently. If this client is not allowed to create topics, it only checks the existing topics and logs a
     * warning about needed corrections.
     *
     * @return a future that fails with {@link IllegalStateException} if topics are misconfigured, or are missing and
     *     cannot be created, or if a broker needs TLS; the message names each topic and property, or the brokers
     */
    public static Future<Void> create(Vertx vertx, KafkaSettings settings, int lanes) {
        return KafkaAdmin.with(vertx, settings, admin -> {
                    Topics topics = new Topics(admin, TopicSpec.of(settings, lanes));
                    return topics.checkTransport(settings)
                            .compose(v -> topics.createMissing())
                            .compose(v -> admin.retryWhileTopicIsNew(topics::check));
                })
                .recover(failure -> Future.failedFuture(KafkaAccessDenial.of(failure, settings)
                        .<Throwable>map(denial -> new IllegalStateException(denial.sentence(), failure))
                        .orElse(failure)));
    }

    /**
     * Returns the ids that Kafka assigned to these topics, as one line per topic with its name and id. A topic that is
     * recreated gets a different id.
     */
    public static Future<String> ids(Vertx vertx, KafkaSettings settings, Collection<Topic> topics) {
        List<String> names = topics.stream().map(Topic::wire).toList();
        return KafkaAdmin.with(
                        vertx,
                        settings,
                        admin -> admin.call(kafka -> kafka.describeTopics(names).allTopicNames()))
                .map(found -> found.values().stream()
                        .map(topic -> topic.name() + " " + topic.topicId())
                        .sorted()
                        .collect(Collectors.joining("\n")));
    }

    /** Returns whether the topic exists and this client may perform all these operations on it. */
    static Future<Boolean> allows(Vertx vertx, KafkaSettings settings, Topic topic, Set<AclOperation> operations) {
        DescribeTopicsOptions options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        List<String> name = List.of(topic.wire());
        return KafkaAdmin.with(
                        vertx,
                        settings,
                        admin -> admin.call(
                                kafka -> kafka.describeTopics(name, options).allTopicNames()))
                .map(found -> found.get(topic.wire()).authorizedOperations().containsAll(operations))
                .recover(failure ->
                        failure instanceof UnknownTopicOrPartitionException || failure instanceof AuthorizationException
                                ? Future.succeededFuture(false)
                                : Future.failedFuture(failure));
    }

    /** A client uses the addresses that the brokers advertise, so a loopback bootstrap address proves nothing. */
    private Future<Void> checkTransport(KafkaSettings settings) {
        if (settings.allowPlaintext() || KafkaTransport.usesTls(settings.client())) {
            return Future.succeededFuture();
        }
        return admin.call(kafka -> kafka.describeCluster().nodes()).compose(Topics::requireLoopback);
    }

    static Future<Void> requireLoopback(Collection<Node> brokers) {
        List<String> remote = brokers.stream()
                .map(Node::host)
                .filter(host -> !Loopback.contains(host))
                .toList();
        return remote.isEmpty()
                ? Future.succeededFuture()
                : Future.failedFuture(new IllegalStateException(
                        "Kafka has brokers on other machines (%s), and the connections do not use TLS. %s"
                                .formatted(String.join(", ", remote), KafkaSettings.PLAINTEXT_REMEDY)));
    }

    private Future<Void> createMissing() {
        return admin.call(kafka -> kafka.listTopics().names()).compose(existing -> {
            List<TopicSpec> missing = plan.stream()
                    .filter(topic -> !existing.contains(topic.topic().wire()))
                    .toList();
            List<Future<Void>> created =
                    admin
                            .client()
                            .createTopics(
                                    missing.stream().map(Topics::described).toList())
                            .values()
                            .values()
                            .stream()
                            .map(this::createdByAnyone)
                            .toList();
            return Future.all(created)
                    .<Void>mapEmpty()
                    .recover(failure -> Future.failedFuture(
                            failure instanceof AuthorizationException ? forbidden(missing) : failure));
        });
    }

    private static IllegalStateException forbidden(List<TopicSpec> missing) {
        return new IllegalStateException("Kafka topics are missing or not visible to this client: "
                + missing.stream().map(topic -> topic.topic().wire()).collect(Collectors.joining(", "))
                + ". This client is not allowed to create them; ask the consortium's operator to run"
                + " './countersign topics create --rights'");
    }

    private Future<Void> createdByAnyone(KafkaFuture<Void> creation) {
        return admin.call(kafka -> creation)
                .recover(failure -> failure instanceof TopicExistsException
                        ? Future.succeededFuture()
                        : Future.failedFuture(failure));
    }

    private static NewTopic described(TopicSpec topic) {
        Optional<Short> replicas = topic.replicas().map(Integer::shortValue);
        return new NewTopic(topic.topic().wire(), Optional.of(topic.partitions()), replicas).configs(topic.config());
    }

    private Future<Void> check() {
        Set<String> names = plan.stream().map(topic -> topic.topic().wire()).collect(Collectors.toSet());
        List<ConfigResource> resources = names.stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList();
        return admin.call(kafka -> kafka.describeTopics(names).allTopicNames())
                .compose(found -> admin.call(
                                kafka -> kafka.describeConfigs(resources).all())
                        .compose(configs -> {
                            Map<String, Config> byName = new HashMap<>();
                            configs.forEach((resource, config) -> byName.put(resource.name(), config));
                            return partitions(found).allMatch(partition -> partition.leader() != null)
                                    ? requireNone(mismatches(found, byName::get))
                                            .compose(v -> amend(byName::get))
                                    : Future.failedFuture(
                                            new LeaderNotAvailableException("a Kafka partition has no leader yet"));
                        }));
    }

    private static Stream<TopicPartitionInfo> partitions(Map<String, TopicDescription> topics) {
        return topics.values().stream().flatMap(topic -> topic.partitions().stream());
    }

    private List<String> mismatches(Map<String, TopicDescription> found, Function<String, Config> configs) {
        return plan.stream()
                .flatMap(topic -> {
                    String name = topic.topic().wire();
                    List<TopicPartitionInfo> partitions = found.get(name).partitions();
                    int replicas = partitions.stream()
                            .mapToInt(partition -> partition.replicas().size())
                            .min()
                            .orElse(0);
                    return topic.mismatches(partitions.size(), replicas, values(configs.apply(name))).stream();
                })
                .toList();
    }

    private static Map<String, String> values(Config config) {
        return config.entries().stream()
                .filter(entry -> entry.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    /**
     * Corrects the configuration of existing topics where needed. A failure is only logged, because services also work
     * with the uncorrected topics.
     */
    private Future<Void> amend(Function<String, Config> configs) {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        for (TopicSpec topic : plan) {
            String name = topic.topic().wire();
            List<AlterConfigOp> settings = topic.configUpdates(values(configs.apply(name))).entrySet().stream()
                    .map(each -> new ConfigEntry(each.getKey(), each.getValue()))
                    .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                    .toList();
            if (!settings.isEmpty()) {
                changes.put(new ConfigResource(ConfigResource.Type.TOPIC, name), settings);
            }
        }
        if (changes.isEmpty()) {
            return Future.succeededFuture();
        }
        String description = words(changes);
        return admin.call(kafka -> kafka.incrementalAlterConfigs(changes).all())
                .onSuccess(v ->
                        LOG.atInfo().addKeyValue("topics", description).log("updated the settings of Kafka topics"))
                .recover(failure -> {
                    LOG.atWarn()
                            .addKeyValue("topics", description)
                            .addKeyValue("failure", failure.getClass().getSimpleName())
                            .log("failed to update the settings of Kafka topics;"
                                    + " the operator must run './countersign topics create'");
                    return Future.succeededFuture();
                });
    }

    private static String words(Map<ConfigResource, Collection<AlterConfigOp>> changes) {
        return changes.entrySet().stream()
                .flatMap(topic -> topic.getValue().stream()
                        .map(AlterConfigOp::configEntry)
                        .map(entry -> topic.getKey().name() + " " + entry.name() + "=" + entry.value()))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static Future<Void> requireNone(List<String> mismatches) {
        return mismatches.isEmpty()
                ? Future.succeededFuture()
                : Future.failedFuture(
                        new IllegalStateException("Kafka topics are misconfigured: " + String.join("; ", mismatches)));
    }
}
