package health.countersign.notification;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import io.vertx.core.http.ClientWebSocket;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A WebSocket client that records the messages it receives, and fails if an event does not match the OpenAPI document.
 */
final class RecordingWebSocket {
    private static final String EVENT = "event";

    /**
     * A strong reference to the client, because Vert.x closes the connections of a client that is garbage collected.
     */
    private final WebSocketClient client;

    private final ClientWebSocket socket;
    private final List<JsonObject> messages = new CopyOnWriteArrayList<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Short> closed = new CompletableFuture<>();

    /** Sets the handlers before the socket connects, so that no early message is lost. */
    private RecordingWebSocket(WebSocketClient client) {
        this.client = client;
        this.socket = client.webSocket();
        socket.textMessageHandler(text -> onMessage(new JsonObject(text)));
        socket.closeHandler(v -> closed.complete(socket.closeStatusCode()));
    }

    private void onMessage(JsonObject message) {
        if (message.containsKey(EVENT)) {
            OpenApiAssertions.faultOf(message.getJsonObject(EVENT)).ifPresent(violations::add);
        }
        messages.add(message);
    }

    /**
     * Connects with the given query and headers. Fails with {@link UpgradeRejectedException} if the server rejects the
     * handshake.
     */
    static RecordingWebSocket connect(NotificationFixture fixture, String query, Map<String, String> headers) {
        return connect(fixture, fixture.port(), query, headers);
    }

    /** Connects to the replica on the given port. */
    static RecordingWebSocket connect(
            NotificationFixture fixture, int port, String query, Map<String, String> headers) {
        WebSocketConnectOptions options =
                new WebSocketConnectOptions().setHost("127.0.0.1").setPort(port).setURI("/v1/stream" + query);
        headers.forEach(options::putHeader);
        RecordingWebSocket recording = new RecordingWebSocket(fixture.vertx().createWebSocketClient());
        // Connect on the event loop, so that an immediate close cannot arrive before the handlers are installed.
        Promise<WebSocket> connected = Promise.promise();
        fixture.vertx().runOnContext(v -> recording.socket.connect(options).onComplete(connected));
        await(connected.future());
        return recording;
    }

    static RecordingWebSocket of(NotificationFixture fixture, String token, String query) {
        return connect(fixture, query, Map.of("authorization", "Bearer " + token));
    }

    void send(JsonObject message) {
        await(socket.writeTextMessage(message.encode()));
    }

    WebSocket socket() {
        return socket;
    }

    List<JsonObject> messages(String type) {
        assertThat(violations).as("what the OpenAPI document does not have").isEmpty();
        return messages.stream()
                .filter(message -> type.equals(message.getString("type")))
                .toList();
    }

    List<JsonObject> events() {
        return messages(EVENT).stream()
                .map(message -> message.getJsonObject(EVENT))
                .toList();
    }

    /** Returns the ids of the notifications, in order of arrival. */
    List<String> ids() {
        return events().stream().map(event -> event.getString("id")).toList();
    }

    /** Returns the cursor after the given number of notifications. */
    String cursorAfter(int notifications) {
        return messages(EVENT).get(notifications - 1).getString("cursor");
    }

    CompletableFuture<Short> closed() {
        return closed;
    }

    void close() {
        await(socket.close().eventually(client::close));
    }
}
