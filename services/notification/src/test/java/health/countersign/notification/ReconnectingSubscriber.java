package health.countersign.notification;

import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A subscriber that connects, reads a few notifications, disconnects, and reconnects with its cursor. */
final class ReconnectingSubscriber {
    private final NotificationFixture fixture;
    private final List<JsonObject> events = new ArrayList<>();
    private String cursor;

    ReconnectingSubscriber(NotificationFixture fixture, String cursor) {
        this.fixture = fixture;
        this.cursor = cursor;
    }

    /** Returns a cursor that points just past the last event that the service has read from Kafka. */
    static String now(NotificationFixture fixture) {
        RecordingWebSocket listener = fixture.listen(TestMembers.RIVERSIDE, "?cursor=now");
        until(() -> !listener.messages("subscribed").isEmpty());
        listener.close();
        return listener.messages("subscribed").get(0).getString("cursor");
    }

    List<JsonObject> events() {
        return events;
    }

    void readByWebSocket(int port, int count) {
        Map<String, String> token = Map.of("authorization", "Bearer " + fixture.token(TestMembers.RIVERSIDE));
        RecordingWebSocket listener = RecordingWebSocket.connect(fixture, port, "", token);
        listener.send(
                new JsonObject().put("type", "subscribe").put("cursor", cursor).put("window", count + 2));
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> listener.events().size() >= count);
        listener.close();
        events.addAll(listener.events().subList(0, count));
        cursor = listener.cursorAfter(count);
    }

    void readBySse(int port, int count) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/events"))
                .header("authorization", "Bearer " + fixture.token(TestMembers.RIVERSIDE))
                .header("last-event-id", cursor)
                .build();
        int wanted = events.size() + count;
        InputStream body = ContractCheckingHttpClient.client()
                .send(request, HttpResponse.BodyHandlers.ofInputStream())
                .body();
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(body, UTF_8))) {
            while (events.size() < wanted) {
                String line = lines.readLine();
                if (line.startsWith("id: ")) {
                    cursor = line.substring("id: ".length());
                } else if (line.startsWith("data: ")) {
                    events.add(new JsonObject(line.substring("data: ".length())));
                }
            }
        }
    }
}
