package health.countersign.notification;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.embedded.broker.DiskCopy;
import health.countersign.notification.NotificationSettings.StreamSettings;
import health.countersign.platform.log.Topic;
import health.countersign.platform.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HardTimesIT {
    private static final StreamSettings IMPATIENT =
            Settings.of(StreamSettings.class, Map.of("heartbeat", "2m", "slow", "1s"));
    private static final Pattern LAST_WORD = Pattern.compile(".*: ([\\w-]+)$");

    @TempDir
    static Path directory;

    @AutoClose
    private static Stage stage;

    private final Play play = new Play(stage.cast(), 5);

    @BeforeAll
    static void start() throws IOException {
        stage = Stage.start(directory, 20_000, IMPATIENT);
    }

    @Test
    void whoTakesNothingIsClosedWith1013AndToldWhereItWas() throws Exception {
        commit(60);
        Listener listener = stage.listen(Cast.RIVERSIDE, "");
        listener.socket().pause();
        for (int i = 0; i < 32; i++) {
            listener.send(
                    new JsonObject().put("type", "subscribe").put("id", "s" + i).put("cursor", "start"));
        }
        until(() -> stage.websockets() == 1);

        until(() -> stage.websockets() == 0);
        listener.socket().resume();

        assertThat(listener.closed().get(120, TimeUnit.SECONDS)).isEqualTo((short) 1013);
        // Who takes nothing is not heard any more: later subscriptions were never made.
        assertThat(listener.messages("closing"))
                .isNotEmpty()
                .hasSameSizeAs(listener.messages("subscribed"))
                .allMatch(message -> message.containsKey("cursor"));
    }

    @Test
    void aCursorOlderThanTheLogIsRefusedWithTheOldestOneAndNothingIsLostInSilence() throws Exception {
        Listener first = stage.listen(Cast.RIVERSIDE, "?cursor=start");
        commit(1);
        until(() -> first.ids().size() >= 6);
        String old = first.cursorAfter(2);
        for (int lane = 0; lane < Cast.LANES; lane++) {
            stage.forget(Topic.ANSWERS, lane);
            stage.forget(Topic.OUTCOMES, lane);
        }
        stage.restart(20_000, IMPATIENT);

        HttpResponse<String> refused = Http.get(stage, "/v1/events?cursor=" + old, stage.token(Cast.RIVERSIDE));
        Listener socket = stage.listen(Cast.RIVERSIDE, "?cursor=" + old);

        assertThat(refused.statusCode()).isEqualTo(410);
        JsonObject problem = new JsonObject(refused.body());
        assertThat(problem.getString("code")).isEqualTo("cursor-expired");
        assertThat(socket.closed().get(120, TimeUnit.SECONDS)).isEqualTo((short) 4410);
        String oldest = LAST_WORD.matcher(problem.getString("detail")).replaceFirst("$1");
        Listener again = stage.listen(Cast.RIVERSIDE, "?cursor=" + oldest);
        until(() -> again.messages("subscribed").size() == 1);
        commit(1);
        until(() -> again.ids().stream().anyMatch(id -> id.endsWith("/committed")));
        again.close();
        until(() -> stage.websockets() == 0);
    }

    /** There the same offsets hold something else. */
    @Test
    void aCursorOfALogThatIsNoMoreIsRefusedWithTheBeginningOfTheNewOne() throws Exception {
        Listener first = stage.listen(Cast.RIVERSIDE, "?cursor=start");
        commit(1);
        until(() -> first.ids().size() >= 6);
        String old = first.cursorAfter(6);
        stage.loseLog(20_000, IMPATIENT);
        commit(2);

        Listener refused = stage.listen(Cast.RIVERSIDE, "?cursor=" + old);

        until(() -> refused.messages("refused").size() == 1);
        String beginning = refused.messages("refused").get(0).getString("cursor");
        Listener again = stage.listen(Cast.RIVERSIDE, "?cursor=" + beginning);
        until(() -> committed(again) == 2);
        again.close();
    }

    /** As after a power failure: what comes anew has the places of what was told and lost. */
    @Test
    void whoeverHeardWhatTheLogHasLostHearsWhatComesInItsPlace() throws Exception {
        Listener live = stage.listen(Cast.RIVERSIDE, "?cursor=now");
        until(() -> live.messages("subscribed").size() == 1);
        commit(1);
        DiskCopy before = stage.brokerDisk();
        commit(2);
        until(() -> committed(live) == 3);
        String cursor = live.cursorAfter(live.events().size());

        stage.restartBroker(before);
        commit(3);

        until(() -> committed(live) == 6);
        Listener again = stage.listen(Cast.RIVERSIDE, "?cursor=" + cursor);
        until(() -> committed(again) == 3);
        live.close();
        again.close();
    }

    private static long committed(Listener listener) {
        return listener.ids().stream().filter(id -> id.endsWith("/committed")).count();
    }

    @Test
    void anEventSourceThatComesBackTooLateIsToldWhatIsMissing() throws Exception {
        String ticket = stage.ticket(Cast.RIVERSIDE);
        String address = "/v1/events?ticket=" + ticket;
        String place;
        try (EventSource source = EventSource.open(stage, address)) {
            until(() -> !source.messages().isEmpty());
            place = source.messages().get(0).lastEventId();
        }
        commit(1);
        for (int lane = 0; lane < Cast.LANES; lane++) {
            stage.forget(Topic.ANSWERS, lane);
            stage.forget(Topic.OUTCOMES, lane);
        }
        stage.restart(20_000, IMPATIENT);

        try (EventSource late = EventSource.open(stage, address, place)) {
            until(() -> !late.data("gap").isEmpty() || late.refused() != 0);

            assertThat(late.refused()).isZero();
            assertThat(late.data("gap").get(0)).contains("answers");
        }
    }

    @Test
    void aStopSendsStreamsAwayAndDoesNotWaitForThem() throws Exception {
        Listener listener = stage.listen(Cast.RIVERSIDE, "?cursor=now");
        until(() -> stage.websockets() == 1);

        stage.restart(20_000, IMPATIENT);

        assertThat(listener.closed().get(120, TimeUnit.SECONDS)).isEqualTo((short) 1001);
    }

    private void commit(int changes) {
        stage.commit(play, 3, changes);
    }
}
