package health.countersign.lab.leak;

import static health.countersign.platform.http.JsonTemplates.json;

import health.countersign.domain.OrganizationId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Captures every byte that the WebSocket and the server-sent event stream deliver to one caller, from the start of the
 * stream.
 */
public final class StreamCapture implements AutoCloseable {
    private static final Pattern COMMITTED =
            Pattern.compile("\"type\":\"health\\.countersign\\.committed\\.v1\"[^\\n]*?\"proposalid\":\"([0-9a-f]+)\"");

    private final TestCaller caller;
    private final WebSocketClient sockets;
    private final HttpClient client;
    private final List<String> frames = new ArrayList<>();
    private final Buffer events = Buffer.buffer();
    private Integer closeCode;

    private StreamCapture(Vertx vertx, TestCaller caller) {
        this.caller = caller;
        this.sockets = vertx.createWebSocketClient();
        this.client = vertx.createHttpClient();
    }

    /**
     * Opens the WebSocket and the server-sent event stream for a caller, and subscribes to all events on both.
     *
     * @param filter the filter for a second WebSocket subscription, which tries to obtain data that the caller is not
     *     allowed to read
     */
    public static StreamCapture open(Vertx vertx, URI notification, TestCaller caller, JsonObject filter) {
        StreamCapture streamCapture = new StreamCapture(vertx, caller);
        // Connect on the event loop, so that nothing arrives before the handlers are installed.
        Promise<Void> opened = Promise.promise();
        vertx.runOnContext(v -> streamCapture
                .socket(notification, filter)
                .compose(socket -> streamCapture.events(notification))
                .onComplete(opened));
        opened.future().await();
        return streamCapture;
    }

    private Future<WebSocket> socket(URI notification, JsonObject filter) {
        WebSocketConnectOptions options = new WebSocketConnectOptions()
                .setAbsoluteURI("ws://" + notification.getAuthority() + "/v1/stream?cursor=start");
        caller.token().ifPresent(token -> options.putHeader("authorization", "Bearer " + token));
        return sockets.connect(options).onSuccess(socket -> {
            socket.textMessageHandler(this::capture);
            socket.closeHandler(v -> close(socket.closeStatusCode()));
            socket.writeTextMessage(json("{type: 'subscribe', id: 'greedy', filter: ?, cursor: 'start'}", filter)
                    .encode());
        });
    }

    private Future<Void> events(URI notification) {
        RequestOptions options =
                new RequestOptions().setMethod(HttpMethod.GET).setAbsoluteURI(notification + "/v1/events?cursor=start");
        caller.token().ifPresent(token -> options.putHeader("authorization", "Bearer " + token));
        return client.request(options).compose(request -> request.send()).map(response -> {
            response.handler(this::capture);
            return null;
        });
    }

    private synchronized void capture(String frame) {
        frames.add(frame);
    }

    private synchronized void capture(Buffer bytes) {
        events.appendBuffer(bytes);
    }

    private synchronized void close(Short status) {
        closeCode = status == null ? 0 : status.intValue();
    }

    /** Returns all bytes received so far. */
    public synchronized byte[] bytes() {
        return (String.join("\n", frames) + "\n" + events).getBytes(java.nio.charset.StandardCharsets.UTF_8);
    }

    /** Returns the ids of the changes that the WebSocket reported as committed. */
    public synchronized Set<String> committedBySocket() {
        return committed(String.join("\n", frames));
    }

    /** Returns the ids of the changes that the server-sent events reported as committed. */
    public synchronized Set<String> committedByEvents() {
        return committed(events.toString());
    }

    private static Set<String> committed(String text) {
        Set<String> changes = new HashSet<>();
        Matcher matcher = COMMITTED.matcher(text);
        while (matcher.find()) {
            changes.add(matcher.group(1));
        }
        return changes;
    }

    /**
     * Returns whether the service closed the WebSocket. The service closes the WebSocket when it rejects the caller.
     */
    public synchronized boolean isRefused() {
        return closeCode != null;
    }

    OrganizationId organization() {
        return caller.organization();
    }

    /** Returns whether the caller is an authenticated member and should therefore receive notifications. */
    public boolean isMember() {
        return caller.isAuthenticated();
    }

    @Override
    public void close() {
        sockets.close();
        client.close();
    }

    @Override
    public String toString() {
        return caller.toString();
    }
}
