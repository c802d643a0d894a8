package health.countersign.notification.log;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Consortium;
import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import health.countersign.ledger.Ed25519;
import health.countersign.notification.TestMembers;
import health.countersign.notification.cursor.CursorExpiredException;
import health.countersign.notification.cursor.SubscriptionPosition;
import health.countersign.notification.event.ReasonCodeMessageCatalog;
import health.countersign.notification.ordering.ChangeNotificationDeriver;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.RetentionSimulator;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.platform.log.Topics;
import health.countersign.processes.LongRunning;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a subscriber that reads old notifications so slowly that Kafka's retention overtakes it. */
@LongRunning
class ReplayRetentionIT implements NextNotificationReader.Listener {
    private static final TopicLane ANSWERS = new TopicLane(Topic.ANSWERS, 0);

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final Promise<List<CursorExpiredException.Gap>> reportedGaps = Promise.promise();
    private volatile boolean isCurrent;

    @TempDir
    private Path directory;

    private EmbeddedBroker broker;
    private KafkaSettings kafka;
    private EventLog log;
    private NextNotificationReader reader;

    @BeforeEach
    void startBroker() {
        broker = EmbeddedBroker.start(BrokerSettings.in(directory));
        kafka = KafkaSettings.at(broker.bootstrapServers());
        await(Topics.create(vertx, kafka, 1));
        log = EventLog.open(vertx, kafka, new SimpleMeterRegistry());
    }

    @AfterEach
    void stopBroker() {
        await(log.close());
        await(vertx.close());
        broker.close();
    }

    @Test
    void reportsTheGapAndContinuesAfterIt() throws Exception {
        NotificationBuffer buffer = new NotificationBuffer(10, afterAnswers(1), afterAnswers(1));
        reader = new NextNotificationReader(buffer, replayFactory(), afterAnswers(0), this);
        Promise<Void> started = Promise.promise();
        context.runOnContext(v -> reader.start().onComplete(started));
        await(started.future());

        RetentionSimulator.overtakeReaders(kafka, ANSWERS);

        assertThat(await(reportedGaps.future())).containsExactly(new CursorExpiredException.Gap(ANSWERS, 0, 1));
        until(() -> isCurrent);
    }

    @Override
    public void onAvailable() {
        context.runOnContext(v -> isCurrent = reader.next().isEmpty() && reader.isCurrent());
    }

    @Override
    public void lost(List<CursorExpiredException.Gap> gaps) {
        reportedGaps.complete(gaps);
    }

    @Override
    public void failed(Throwable failure) {
        reportedGaps.fail(failure);
    }

    private static SubscriptionPosition afterAnswers(long count) {
        return SubscriptionPosition.at(List.of(LogReplayFactory.offsets(0, lane -> lane.equals(ANSWERS) ? count : 0)));
    }

    private LogReplayFactory replayFactory() {
        Consortium consortium = new TestMembers().consortium();
        ConsortiumVersionTracker versions = new ConsortiumVersionTracker(consortium, Ed25519.preferred());
        VerifiedEventSource source = new VerifiedEventSource(
                vertx,
                new EventVerifier(consortium, versions, Ed25519.preferred()),
                new AmendmentReader(vertx, log, versions));
        return new LogReplayFactory(
                vertx,
                log,
                source,
                1,
                (lane, fallback) -> new ChangeNotificationDeriver(new ReasonCodeMessageCatalog(Map.of()), 10, fallback),
                lane -> {
                    throw new AssertionError("the replay has no events, so it must not look up a change");
                });
    }
}
