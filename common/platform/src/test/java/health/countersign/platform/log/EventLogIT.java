package health.countersign.platform.log;

import static health.countersign.platform.log.LogFixture.LANES;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Event;
import health.countersign.platform.settings.Settings;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventLogIT {
    @TempDir
    Path directory;

    @AutoClose
    private LogFixture fixture;

    @BeforeEach
    void start() {
        fixture = new LogFixture(directory);
    }

    @Test
    void appendsOfALaneKeepTheOrderOfTheCalls() {
        List<Future<Position>> appends = IntStream.range(0, 1_000)
                .mapToObj(number -> fixture.append(Topic.PROPOSALS, 2, SampleEvents.event(1, number)))
                .toList();
        await(Future.all(appends));

        assertThat(appends)
                .extracting(Future::result)
                .containsExactlyElementsOf(IntStream.range(0, 1_000)
                        .mapToObj(offset -> new Position(Topic.PROPOSALS, 2, offset))
                        .toList());
    }

    @Test
    void rejectsOversizedRecordBeforeSending() {
        List<Event> large =
                List.of(new Event.BatchDrafted(SampleEvents.batch(), "x".repeat(EventLog.MAX_RECORD_BYTES)));

        assertThatThrownBy(() -> await(fixture.append(Topic.BATCHES, 0, large)))
                .hasRootCauseInstanceOf(RecordTooLargeException.class);
        assertThat(await(fixture.append(Topic.BATCHES, 0, SampleEvents.event(1, 1)))
                        .offset())
                .isZero();
    }

    @Test
    void splitsEventsAcrossRecordsInOrder() {
        List<Event> refusals = IntStream.range(0, 500)
                .<Event>mapToObj(number -> SampleEvents.longRefusal(number))
                .toList();

        await(fixture.log.appendAll(Topic.ANSWERS, 1, "clinic", refusals));

        assertThat(LogContents.events(fixture.log, Topic.ANSWERS, LANES)).isEqualTo(refusals);
    }

    @Test
    void returnsTimestampOfOldestRecordPerLane() {
        TopicLane empty = new TopicLane(Topic.PROPOSALS, 0);
        TopicLane full = new TopicLane(Topic.PROPOSALS, 1);
        Instant first = await(fixture.log.appendTime(Topic.PROPOSALS, 1, "k", SampleEvents.event(1, 1)));
        await(fixture.log.append(Topic.PROPOSALS, 1, "k", SampleEvents.event(1, 2)));

        assertThat(await(fixture.log.oldestTimestamps(Set.of(empty, full)))).isEqualTo(Map.of(full, first));
    }

    @Test
    void acceptsRecordOfMaximumSize() {
        int envelope = EventCodec.encode(List.of(new Event.BatchDrafted(SampleEvents.batch(), ""))).length;
        String transaction = "x".repeat(EventLog.MAX_RECORD_BYTES - envelope);

        Position position = await(
                fixture.append(Topic.BATCHES, 0, List.of(new Event.BatchDrafted(SampleEvents.batch(), transaction))));

        assertThat(position.offset()).isZero();
    }

    @Test
    void appendFailsIfKafkaIsUnavailable() {
        KafkaSettings unreachable =
                Settings.of(KafkaSettings.class, Map.of("bootstrap-servers", "127.0.0.1:1", "delivery-timeout", "1s"));
        EventLog log = EventLog.open(fixture.vertx, unreachable, new SimpleMeterRegistry());

        assertThatThrownBy(() -> await(log.append(Topic.ANSWERS, 0, "k", SampleEvents.event(1, 1))))
                .hasRootCauseInstanceOf(org.apache.kafka.common.errors.TimeoutException.class)
                .cause()
                .hasCauseInstanceOf(AppendFailedException.class);
        await(log.close());
    }

    @Test
    void groupLagsUntilItHasProcessedExistingRecords() {
        Promise<Void> work = Promise.promise();
        fixture.append(Topic.PROPOSALS, 1, 1, 0, 9);
        Map<TopicLane, Long> ends =
                Map.of(new TopicLane(Topic.PROPOSALS, 0), 0L, new TopicLane(Topic.PROPOSALS, 1), 10L);
        EventConsumer first = fixture.consume("behind", Topic.PROPOSALS, poll -> work.future());
        EventConsumer second = fixture.consume("behind", Topic.PROPOSALS, poll -> work.future());

        assertThat(await(first.laggingLanes(ends))).containsExactly(new TopicLane(Topic.PROPOSALS, 1));
        assertThat(await(second.laggingLanes(ends))).containsExactly(new TopicLane(Topic.PROPOSALS, 1));
        work.complete();

        until(() -> await(first.laggingLanes(ends)).isEmpty());
        until(() -> await(second.laggingLanes(ends)).isEmpty());
    }

    @Test
    void createsTopicsOnceAndChecksThemAfterwards() {
        await(Topics.create(fixture.vertx, fixture.settings, LANES));

        assertThatThrownBy(() -> await(Topics.create(fixture.vertx, fixture.settings, LANES + 1)))
                .hasRootCauseMessage(wrongPartitions());
    }

    @Test
    void reportsMisconfiguredTopic() throws Exception {
        try (Admin admin = Admin.create(fixture.settings.common())) {
            admin.deleteTopics(List.of(Topic.ANSWERS.wire())).all().get();
            Map<String, String> config = Map.of("message.timestamp.type", "CreateTime", "max.message.bytes", "1000");
            admin.createTopics(List.of(new NewTopic(Topic.ANSWERS.wire(), LANES, (short) 1).configs(config)))
                    .all()
                    .get();
        }

        eventually(() -> assertThatThrownBy(() -> await(Topics.create(fixture.vertx, fixture.settings, LANES)))
                .rootCause()
                .hasMessageContaining(
                        "countersign.answers.v1 has message.timestamp.type=CreateTime (expected LogAppendTime)")
                .hasMessageContaining("countersign.answers.v1 has max.message.bytes=1000 (expected 1400000)"));
    }

    @Test
    void updatesConfigOfTopicFromEarlierVersion() {
        await(fixture.setTopicConfig(Topic.PROPOSALS, "compression.type", "producer"));
        await(fixture.setTopicConfig(Topic.PROPOSALS, "retention.bytes", "1000000000"));
        eventually(() -> assertThat(await(fixture.topicConfig(Topic.PROPOSALS)))
                .containsEntry("compression.type", "producer")
                .containsEntry("retention.bytes", "1000000000"));

        await(Topics.create(fixture.vertx, fixture.settings, LANES));

        eventually(() -> assertThat(await(fixture.topicConfig(Topic.PROPOSALS)))
                .containsEntry("compression.type", "uncompressed")
                .containsEntry("retention.bytes", "-1"));
    }

    private static String wrongPartitions() {
        return Arrays.stream(Topic.values())
                .map(topic -> topic.wire() + " has 4 partitions (expected 5)")
                .collect(Collectors.joining("; ", "Kafka topics are misconfigured: ", ""));
    }
}
