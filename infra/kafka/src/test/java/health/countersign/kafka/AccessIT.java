package health.countersign.kafka;

import static health.countersign.kafka.ThreeBrokerClusterExtension.north;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import health.countersign.domain.Event;
import health.countersign.platform.access.AccessPlan;
import health.countersign.platform.access.AccessRights;
import health.countersign.platform.access.Principal;
import health.countersign.platform.access.Principal.Component;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.KafkaAccessDenial;
import health.countersign.platform.log.Topic;
import health.countersign.platform.table.KafkaBackedTable;
import health.countersign.validator.MemberSigningFixture;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the Kafka brokers give each component exactly the permissions listed in {@link AccessPlan}. */
@ExtendWith(ThreeBrokerClusterExtension.class)
class AccessIT {
    private static final Duration POLL = Duration.ofSeconds(10);

    @ParameterizedTest
    @EnumSource(
            value = Component.class,
            names = {"MEMBER", "VALIDATOR", "NOTIFICATION"})
    void componentCanWriteOnlyPlannedTopics(Component component, ThreeBrokerClusterExtension brokers) throws Exception {
        Set<Topic> written = EnumSet.noneOf(Topic.class);
        try (var producer = brokers.producer(north(component), Map.of())) {
            for (Topic topic : Topic.values()) {
                try {
                    producer.send(tick(topic)).get();
                    written.add(topic);
                } catch (ExecutionException e) {
                    assertThat(e.getCause()).isInstanceOf(TopicAuthorizationException.class);
                }
            }
        }

        assertThat(written).isEqualTo(AccessPlan.writes(component));
    }

    @ParameterizedTest
    @EnumSource(
            value = Component.class,
            names = {"MEMBER", "VALIDATOR", "NOTIFICATION"})
    void componentCanReadOnlyPlannedTopics(Component component, ThreeBrokerClusterExtension brokers) throws Exception {
        Set<Topic> read = EnumSet.noneOf(Topic.class);
        for (Topic topic : Topic.values()) {
            try (var operator = brokers.producer(KafkaCluster.OPERATOR, Map.of());
                    var consumer = consumer(brokers, north(component), Optional.empty())) {
                operator.send(tick(topic)).get();
                TopicPartition lane = new TopicPartition(topic.wire(), 0);
                consumer.assign(List.of(lane));
                consumer.seekToBeginning(List.of(lane));
                assertThat(consumer.poll(POLL)).isNotEmpty();
                read.add(topic);
            } catch (TopicAuthorizationException e) {
                assertThat(e.unauthorizedTopics()).containsExactly(topic.wire());
            }
        }

        assertThat(read).isEqualTo(AccessPlan.reads(component));
    }

    @Test
    void memberCannotUseTransactionsOrAnotherMembersGroup(ThreeBrokerClusterExtension brokers) {
        Map<String, Object> validators = Map.of("transactional.id", ThreeBrokerClusterExtension.APPLICATION + "-1");
        try (var producer = brokers.producer(north(Component.MEMBER), validators)) {
            assertThatThrownBy(producer::initTransactions).isInstanceOf(TransactionalIdAuthorizationException.class);
        }
        String foreign = "countersign." + MemberSigningFixture.SOUTH + ".1";
        try (var consumer = consumer(brokers, north(Component.MEMBER), Optional.of(foreign))) {
            consumer.subscribe(List.of(Topic.PROPOSALS.wire()));
            assertThatThrownBy(() -> consumer.poll(POLL)).isInstanceOf(GroupAuthorizationException.class);
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = Component.class,
            names = {"MEMBER", "VALIDATOR", "NOTIFICATION"})
    void onlyOperatorCanCreateOrDeleteTopicsOrListAcls(Component component, ThreeBrokerClusterExtension brokers) {
        try (Admin admin = Admin.create(brokers.cluster().properties(north(component)))) {
            NewTopic topic = new NewTopic("countersign.more.v1", 1, (short) 3);

            assertRefused(() -> admin.createTopics(List.of(topic)).all().get());
            assertRefused(() ->
                    admin.deleteTopics(List.of(Topic.ANSWERS.wire())).all().get());
            assertRefused(
                    () -> admin.describeAcls(AclBindingFilter.ANY).values().get());
        }
    }

    @Test
    void subscriptionsTopicIsPrivateToItsNotificationService(ThreeBrokerClusterExtension brokers) {
        String topic = AccessPlan.subscriptions(MemberSigningFixture.NORTH.value());
        var own = brokers.settings(north(Component.NOTIFICATION));
        Principal other = new Principal(MemberSigningFixture.SOUTH.value(), Component.NOTIFICATION);
        KafkaBackedTable table = await(KafkaBackedTable.open(brokers.vertx(), own, topic));

        await(table.put("any", Optional.of(new byte[] {1}))
                .compose(v -> table.awaitLeadership())
                .compose(v -> table.commit(Map.of("leader", Optional.of(new byte[] {2}))))
                .compose(v -> table.refresh()));

        assertThat(table.rows()).containsOnlyKeys("any", "leader");
        await(table.close());
        Throwable refused = ThreeBrokerClusterExtension.failure(
                KafkaBackedTable.open(brokers.vertx(), brokers.settings(other), topic));
        assertThat(KafkaAccessDenial.of(refused, own)).isPresent();
        try (var consumer = consumer(brokers, other, Optional.empty())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            assertThatThrownBy(() -> consumer.position(new TopicPartition(topic, 0)))
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void serviceWithoutCreatePermissionPassesTopicCheck(ThreeBrokerClusterExtension brokers) {
        for (Component component : List.of(Component.MEMBER, Component.VALIDATOR, Component.NOTIFICATION)) {
            await(brokers.createTopics(brokers.settings(north(component))));
        }
    }

    @Test
    void legacyTopicConfigDoesNotBlockServicesAndOperatorUpdatesIt(ThreeBrokerClusterExtension brokers)
            throws Exception {
        ConfigResource answers = new ConfigResource(ConfigResource.Type.TOPIC, Topic.ANSWERS.wire());
        var earlier = new AlterConfigOp(new ConfigEntry("compression.type", "producer"), AlterConfigOp.OpType.SET);
        try (Admin admin = Admin.create(brokers.cluster().properties(KafkaCluster.OPERATOR))) {
            admin.incrementalAlterConfigs(Map.of(answers, List.of(earlier)))
                    .all()
                    .get();

            await(brokers.createTopics(brokers.settings(north(Component.MEMBER))));
            assertThat(compression(admin, answers)).isEqualTo("producer");

            await(brokers.createTopics(brokers.settings(KafkaCluster.OPERATOR)));
            until(() -> compression(admin, answers).equals("uncompressed"));
        }
    }

    @Test
    void serviceDetectsRevokedAclsOfTheKeysTopicAndDoesNotStartWithoutThem(ThreeBrokerClusterExtension brokers)
            throws Exception {
        var member = brokers.settings(north(Component.MEMBER));
        var operator = brokers.settings(KafkaCluster.OPERATOR);
        EventLog log = EventLog.open(brokers.vertx(), member, new SimpleMeterRegistry());
        until(() -> await(log.canReadAndWrite(Topic.KEYS)));
        ResourcePatternFilter keys =
                new ResourcePatternFilter(ResourceType.TOPIC, Topic.KEYS.wire(), PatternType.LITERAL);
        try (Admin admin = Admin.create(brokers.cluster().properties(KafkaCluster.OPERATOR))) {
            admin.deleteAcls(List.of(new AclBindingFilter(keys, AccessControlEntryFilter.ANY)))
                    .all()
                    .get();

            until(() -> !await(log.canReadAndWrite(Topic.KEYS)));
            assertThat(ThreeBrokerClusterExtension.failure(brokers.createTopics(member)))
                    .hasMessageContainingAll(Topic.KEYS.wire(), "topics create --rights");
        } finally {
            await(AccessRights.apply(brokers.vertx(), operator, ThreeBrokerClusterExtension.PLAN, Set.of()));
        }
        until(() -> await(log.canReadAndWrite(Topic.KEYS)));
        await(log.close());
    }

    private static String compression(Admin admin, ConfigResource topic) throws Exception {
        return admin.describeConfigs(List.of(topic))
                .all()
                .get()
                .get(topic)
                .get("compression.type")
                .value();
    }

    @Test
    void unknownPrincipalGetsErrorNamingMissingTopicsAndRemedy(ThreeBrokerClusterExtension brokers) {
        Principal stranger = new Principal("stranger", Component.MEMBER);

        Throwable failure = ThreeBrokerClusterExtension.failure(brokers.createTopics(brokers.settings(stranger)));

        assertThat(failure)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("countersign.proposals.v1")
                .hasMessageContaining("./countersign topics create");
    }

    @Test
    void applyingAclsIsIdempotent(ThreeBrokerClusterExtension brokers) {
        var operator = brokers.settings(KafkaCluster.OPERATOR);

        assertThat(await(AccessRights.apply(brokers.vertx(), operator, ThreeBrokerClusterExtension.PLAN, Set.of()))
                        .isInSync())
                .isTrue();
    }

    @Test
    void formerMemberLosesItsAcls(ThreeBrokerClusterExtension brokers) throws Exception {
        var operator = brokers.settings(KafkaCluster.OPERATOR);
        Principal guest = new Principal("guest", Component.MEMBER);
        AccessPlan withGuest = AccessPlan.of(
                Stream.concat(
                                ThreeBrokerClusterExtension.PLAN.grants().stream()
                                        .map(grant -> grant.principal()),
                                Stream.of(guest))
                        .toList(),
                ThreeBrokerClusterExtension.APPLICATION);
        await(AccessRights.apply(brokers.vertx(), operator, withGuest, Set.of("guest")));
        var record = tick(Topic.SEALS);
        try (var producer = brokers.producer(guest, Map.of())) {
            awaitAccepted(producer, record);

            await(AccessRights.apply(brokers.vertx(), operator, ThreeBrokerClusterExtension.PLAN, Set.of()));

            eventually(() -> assertRefused(() -> producer.send(record).get()));
        }
    }

    @Test
    void revokedPrincipalStaysRevokedUntilOperatorRestoresIt(ThreeBrokerClusterExtension brokers) throws Exception {
        var operator = brokers.settings(KafkaCluster.OPERATOR);
        Principal south = new Principal(MemberSigningFixture.SOUTH.value(), Component.MEMBER);
        var record = tick(Topic.SEALS);
        var all = new AccessControlEntryFilter(south.kafkaName(), null, AclOperation.ANY, AclPermissionType.ANY);
        try (Admin admin = Admin.create(brokers.cluster().properties(KafkaCluster.OPERATOR));
                var producer = brokers.producer(south, Map.of())) {
            admin.deleteAcls(List.of(new AclBindingFilter(ResourcePatternFilter.ANY, all)))
                    .all()
                    .get();
            eventually(() -> assertRefused(() -> producer.send(record).get()));

            await(AccessRights.apply(brokers.vertx(), operator, ThreeBrokerClusterExtension.PLAN, Set.of()));
            assertRefused(() -> producer.send(record).get());

            await(AccessRights.apply(
                    brokers.vertx(), operator, ThreeBrokerClusterExtension.PLAN, Set.of(south.name())));
            awaitAccepted(producer, record);
        }
    }

    /** Sends a record until the broker has applied the new ACLs that allow it. */
    private static void awaitAccepted(Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record) {
        await().atMost(ThreeBrokerClusterExtension.TIMEOUT)
                .ignoreExceptions()
                .until(() -> producer.send(record).get().hasOffset());
    }

    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(AuthorizationException.class);
    }

    private static KafkaConsumer<byte[], byte[]> consumer(
            ThreeBrokerClusterExtension brokers, Principal principal, Optional<String> group) {
        Map<String, Object> config = new HashMap<>(brokers.cluster().properties(principal));
        group.ifPresent(name -> config.put("group.id", name));
        config.put("enable.auto.commit", false);
        return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static ProducerRecord<byte[], byte[]> tick(Topic topic) {
        return new ProducerRecord<>(topic.wire(), 0, new byte[] {'k'}, EventCodec.encode(List.of(new Event.Ticked(0))));
    }
}
