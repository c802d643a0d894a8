package health.countersign.notification;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.PositionsLostException;
import health.countersign.platform.log.RetentionSimulator;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.processes.LongRunning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a restarted service rereads only enough of Kafka to rebuild its latest notifications. It reads older
 * records only when a subscriber asks for them.
 */
@LongRunning
class RestartIT {
    /**
     * The number of notifications per change. There is one for each step: submission, two approvals, decision, sealing
     * and commit.
     */
    private static final int STEPS = 6;

    private static final int LATER = 170;

    @TempDir
    Path directory;

    @AutoClose
    private NotificationFixture fixture;

    private EventFactory eventFactory;
    private List<String> early;

    @BeforeEach
    void evictEarlyChangeFromSmallBuffer() throws IOException {
        fixture = NotificationFixture.start(directory, 1_000, NotificationFixture.DEFAULTS);
        eventFactory = new EventFactory(fixture.members(), 1);
        RecordingWebSocket listener = fixture.listen(TestMembers.RIVERSIDE, "?own=true");
        commit(1);
        until(() -> listener.ids().size() == STEPS);
        early = List.copyOf(listener.ids());
        for (int changes = 0; changes < LATER; changes += 34) {
            commit(34);
        }
        until(() -> listener.ids().size() == STEPS * (1 + LATER));
        listener.close();
    }

    @Test
    void readsOldestNotificationsOnlyOnRequest() {
        fixture.restart(20_000, NotificationFixture.DEFAULTS);

        RecordingWebSocket recent = fixture.listen(TestMembers.RIVERSIDE, "?cursor=recent");
        RecordingWebSocket all = fixture.listen(TestMembers.RIVERSIDE, "?cursor=start");

        until(() -> all.ids().size() >= STEPS * (1 + LATER));
        assertThat(all.ids()).containsSubsequence(early).doesNotHaveDuplicates();
        until(() -> recent.ids().size() >= 1_000);
        assertThat(recent.ids()).doesNotContainAnyElementsOf(early).doesNotHaveDuplicates();
    }

    @Test
    void startCursorBeginsAtOldestRetainedRecord() throws Exception {
        fixture.restart(20_000, NotificationFixture.DEFAULTS);
        for (int lane = 0; lane < TestMembers.LANES; lane++) {
            fixture.deleteRecords(Topic.ANSWERS, lane);
        }

        RecordingWebSocket all = fixture.listen(TestMembers.RIVERSIDE, "?cursor=start");

        until(() -> all.ids().contains(early.get(0)));
    }

    @Test
    void corruptCheckpointOnlySlowsStartup() throws Exception {
        fixture.restart(20_000, NotificationFixture.DEFAULTS);
        Path checkpoint = directory.resolve("position-of-streams");
        assertThat(checkpoint).exists();

        fixture.restart(20_000, NotificationFixture.DEFAULTS, () -> Files.writeString(checkpoint, "damaged"));

        RecordingWebSocket recent = fixture.listen(TestMembers.RIVERSIDE, "?cursor=recent");
        until(() -> recent.ids().containsAll(early));
    }

    @Test
    void requiresRestartWhenKafkaLosesItsPositionAndResumesAfterIt() throws Exception {
        List<Throwable> uncaught = new CopyOnWriteArrayList<>();
        Thread.UncaughtExceptionHandler original = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> uncaught.add(failure));
        try {
            RetentionSimulator.overtakeReaders(KafkaSettings.at(fixture.brokers()), new TopicLane(Topic.ANSWERS, 1));
            until(() -> !uncaught.isEmpty());
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(original);
        }
        assertThat(uncaught.get(0)).isInstanceOf(Error.class).hasCauseInstanceOf(PositionsLostException.class);

        fixture.restart(20_000, NotificationFixture.DEFAULTS);
        RecordingWebSocket listener = fixture.listen(TestMembers.RIVERSIDE, "?cursor=now");
        until(() -> !listener.messages("subscribed").isEmpty());
        commit(1);

        until(() -> listener.ids().size() == STEPS);
    }

    private void commit(int changes) {
        fixture.commit(eventFactory, 1, changes);
    }
}
