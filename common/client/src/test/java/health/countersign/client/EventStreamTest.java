package health.countersign.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import health.countersign.client.FakeService.RecordedRequest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import java.net.ConnectException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EventStreamTest {
    private static final int IDLE_TIMEOUT_SECONDS = 75;

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private final FakeService first = new FakeService(vertx);
    private final FakeService second = new FakeService(vertx);
    private final RecordingListener listener = new RecordingListener();

    @Test
    void resumesOnNextServiceAfterDisconnect() {
        first.onSubscribe((socket, subscription) -> {
            send(socket, "subscribed", "0");
            event(socket, "1");
            socket.close();
        });
        second.onSubscribe((socket, subscription) -> {
            send(socket, "subscribed", subscription.getString("cursor"));
            event(socket, "2");
        });

        follow(IDLE_TIMEOUT_SECONDS, first.address(), second.address());

        await().until(() -> listener.received.equals(List.of("committed 1", "interrupted", "committed 2")));
        assertThat(cursors(first)).containsExactly("now");
        assertThat(cursors(second)).containsExactly("1");
    }

    @Test
    void redeliversEventAfterListenerFailure() {
        listener.failures.set(1);
        first.onSubscribe((socket, subscription) -> {
                    send(socket, "subscribed", "0");
                    event(socket, "1");
                    event(socket, "2");
                })
                .onSubscribe((socket, subscription) -> {
                    send(socket, "subscribed", "0");
                    event(socket, "1");
                });

        follow(IDLE_TIMEOUT_SECONDS, first.address());

        await().until(() -> listener.received.equals(List.of("interrupted", "committed 1")));
        assertThat(cursors(first)).containsExactly("now", "0");
    }

    @Test
    void reconnectsEvenIfListenerFailsOnInterruption() {
        listener.failsOnInterruption = true;
        first.onSubscribe((socket, subscription) -> {
                    send(socket, "subscribed", "0");
                    socket.close();
                })
                .onSubscribe((socket, subscription) -> event(socket, "1"));

        follow(IDLE_TIMEOUT_SECONDS, first.address());

        await().until(() -> listener.received.equals(List.of("interrupted", "committed 1")));
    }

    @Test
    void reconnectsAfterIdleTimeout() {
        first.onSubscribe((socket, subscription) -> send(socket, "subscribed", "0"))
                .onSubscribe((socket, subscription) -> event(socket, "1"));

        follow(1, first.address());

        await().until(() -> listener.received.equals(List.of("interrupted", "committed 1")));
    }

    @Test
    void reportsGapAndResumesAfterIt() {
        first.onSubscribe((socket, subscription) -> {
                    send(socket, "subscribed", "0");
                    socket.writeTextMessage(refusal(410).put("cursor", "9").encode());
                    socket.close();
                })
                .onSubscribe((socket, subscription) -> send(socket, "subscribed", "9"));

        follow(IDLE_TIMEOUT_SECONDS, first.address());

        await().until(() -> cursors(first).equals(List.of("now", "9")));
        assertThat(listener.received).containsExactly("gap", "interrupted");
    }

    @Test
    void retriesWhenServiceCannotReadLog() {
        first.onSubscribe((socket, subscription) -> {
                    send(socket, "subscribed", "0");
                    socket.writeTextMessage(refusal(503).encode());
                })
                .onSubscribe((socket, subscription) -> event(socket, "1"));

        follow(IDLE_TIMEOUT_SECONDS, first.address());

        await().until(() -> listener.received.equals(List.of("interrupted", "committed 1")));
    }

    @Test
    void aFilterThatIsRefusedEndsTheStream() {
        first.onSubscribe(
                (socket, subscription) -> socket.writeTextMessage(refusal(400).encode()));

        assertThatThrownBy(() -> follow(IDLE_TIMEOUT_SECONDS, first.address()))
                .isInstanceOf(ProblemException.class)
                .hasMessage("400 some-code: Why.");
        assertThat(listener.received).containsExactly("ended");
    }

    @Test
    void skipsServiceThatDisconnectsWhileSubscribing() {
        first.onSubscribe((socket, subscription) -> socket.close())
                .onSubscribe((socket, subscription) -> socket.close());
        second.onSubscribe((socket, subscription) -> send(socket, "subscribed", "0"));

        follow(IDLE_TIMEOUT_SECONDS, first.address(), second.address());

        assertThat(second.requests()).extracting(RecordedRequest::path).containsExactly("/v1/stream");
        assertThat(second.requests()).extracting(RecordedRequest::token).containsExactly("Bearer t");
        assertThatThrownBy(() -> follow(IDLE_TIMEOUT_SECONDS, first.address()))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining(first.address().getAuthority());
    }

    private void follow(int idleSeconds, URI... services) {
        Subscription subscription = new Subscription(List.of(services), new JsonObject(), Subscription.NOW);
        EventStream.follow(vertx, subscription, () -> Future.succeededFuture("t"), listener, idleSeconds)
                .await();
    }

    private static List<String> cursors(FakeService service) {
        return service.requests().stream()
                .map(recordedRequest -> new JsonObject(recordedRequest.body()).getString("cursor"))
                .toList();
    }

    private static void send(ServerWebSocket socket, String type, String cursor) {
        socket.writeTextMessage(
                new JsonObject().put("type", type).put("cursor", cursor).encode());
    }

    private static void event(ServerWebSocket socket, String number) {
        JsonObject event = new JsonObject()
                .put("id", number)
                .put("type", "health.countersign.committed.v1")
                .put("data", new JsonObject());
        socket.writeTextMessage(new JsonObject()
                .put("type", "event")
                .put("cursor", number)
                .put("event", event)
                .encode());
    }

    private static JsonObject refusal(int status) {
        JsonObject problem =
                new JsonObject().put("status", status).put("code", "some-code").put("detail", "Why.");
        return new JsonObject().put("type", "refused").put("problem", problem);
    }

    /** Records the callbacks that it receives. It can be set to fail on the first events. */
    private static final class RecordingListener implements EventStream.Listener {
        private final List<String> received = new CopyOnWriteArrayList<>();
        private final AtomicInteger failures = new AtomicInteger();
        volatile boolean failsOnInterruption;

        @Override
        public void event(ChangeEvent event) {
            if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                throw new IllegalStateException("not now");
            }
            received.add(event.step() + " " + event.id());
        }

        @Override
        public void gap(JsonObject missing) {
            received.add("gap");
        }

        @Override
        public void ended(ProblemException refused) {
            received.add("ended");
        }

        @Override
        public void interrupted(Throwable cause) {
            received.add("interrupted");
            if (failsOnInterruption) {
                throw new IllegalStateException("the listener failed");
            }
        }
    }
}
