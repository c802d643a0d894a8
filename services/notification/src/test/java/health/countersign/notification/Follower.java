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

/** A subscriber that connects, takes a few notifications, breaks off, and comes back with its cursor. */
final class Follower {
    private final Stage stage;
    private final List<JsonObject> events = new ArrayList<>();
    private String cursor;

    Follower(Stage stage, String cursor) {
        this.stage = stage;
        this.cursor = cursor;
    }

    /** The cursor of somebody who has had everything that the service has read. */
    static String now(Stage stage) {
        Listener listener = stage.listen(Cast.RIVERSIDE, "?cursor=now");
        until(() -> !listener.messages("subscribed").isEmpty());
        listener.close();
        return listener.messages("subscribed").get(0).getString("cursor");
    }

    List<JsonObject> events() {
        return events;
    }

    void takeByWebsocket(int port, int count) {
        Map<String, String> token = Map.of("authorization", "Bearer " + stage.token(Cast.RIVERSIDE));
        Listener listener = Listener.connect(stage, port, "", token);
        listener.send(
                new JsonObject().put("type", "subscribe").put("cursor", cursor).put("window", count + 2));
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> listener.events().size() >= count);
        listener.close();
        events.addAll(listener.events().subList(0, count));
        cursor = listener.cursorAfter(count);
    }

    void takeBySse(int port, int count) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/events"))
                .header("authorization", "Bearer " + stage.token(Cast.RIVERSIDE))
                .header("last-event-id", cursor)
                .build();
        int wanted = events.size() + count;
        InputStream body = Http.client()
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
