package health.countersign.client;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.ProxyOptions;
import java.net.ConnectException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Receives change events over a WebSocket. After an interruption, it reconnects with exponential backoff and resumes
 * from the last event that the listener processed.
 *
 * <pre>{@code
 * Subscription all = new Subscription(List.of(notificationService), new JsonObject(), Subscription.NOW);
 * EventStream stream = EventStream.follow(vertx, all, tokens, listener).await();
 * // Store ChangeEvent.cursor() with each event to resume after a restart.
 * stream.close();
 * }</pre>
 */
public final class EventStream implements AutoCloseable {
    private static final long INITIAL_BACKOFF_MILLIS = 500;
    private static final long MAX_BACKOFF_MILLIS = 10_000;
    private static final int MAX_MESSAGE_BYTES = 4 * 1024 * 1024;
    /**
     * The time without any message after which the connection is considered lost. The service sends a heartbeat every
     * 30 seconds.
     */
    private static final int IDLE_TIMEOUT_SECONDS = 75;

    private final Vertx vertx;
    private final Context context;
    private final Subscription subscription;
    private final Supplier<Future<String>> tokens;
    private final Listener listener;
    private final WebSocketClient client;
    private final Promise<Void> subscribed = Promise.promise();
    private volatile WebSocket socket;
    private volatile boolean closed;
    private String cursor;
    private boolean disconnected;
    private int attempts;
    private long backoffMillis = INITIAL_BACKOFF_MILLIS;

    /** Receives the stream's events. All methods are called on one event loop and must not block. */
    public interface Listener {
        /** Handles the next event. If this method throws, the stream reconnects and delivers the event again. */
        void event(ChangeEvent event);

        /**
         * Reports that the stream skipped some events, because the service no longer stores them. To catch up, the
         * listener should read the current state of its cards.
         */
        void gap(JsonObject missing);

        /** Reports that the service refused the subscription. No further events follow. */
        void ended(ProblemException refused);

        /** Reports that the connection was lost. The stream keeps reconnecting until it is closed. */
        default void interrupted(Throwable cause) {}
    }

    private EventStream(
            Vertx vertx,
            Subscription subscription,
            Supplier<Future<String>> tokens,
            Listener listener,
            WebSocketClientOptions options) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.subscription = subscription;
        this.cursor = subscription.cursor();
        this.tokens = tokens;
        this.listener = listener;
        this.client = vertx.createWebSocketClient(options.setMaxFrameSize(MAX_MESSAGE_BYTES)
                .setMaxMessageSize(MAX_MESSAGE_BYTES)
                .setConnectTimeout(HttpClientOptions.DEFAULT_CONNECT_TIMEOUT));
    }

    /**
     * Opens a stream. The future completes when a service confirms the subscription, and fails if none of the services
     * does.
     *
     * @param tokens supplies a bearer token before each connection attempt
     */
    public static Future<EventStream> follow(
            Vertx vertx, Subscription subscription, Supplier<Future<String>> tokens, Listener listener) {
        return follow(vertx, subscription, tokens, listener, Optional.empty());
    }

    /** Opens a stream that connects through a proxy, if one is given. */
    public static Future<EventStream> follow(
            Vertx vertx,
            Subscription subscription,
            Supplier<Future<String>> tokens,
            Listener listener,
            Optional<ProxyOptions> proxy) {
        WebSocketClientOptions options = new WebSocketClientOptions().setReadIdleTimeout(IDLE_TIMEOUT_SECONDS);
        proxy.ifPresent(options::setProxyOptions);
        return new EventStream(vertx, subscription, tokens, listener, options).open();
    }

    /**
     * Opens a stream with a custom idle timeout.
     *
     * @param idleTimeoutSeconds the number of seconds without a message after which the connection is considered lost
     */
    static Future<EventStream> follow(
            Vertx vertx,
            Subscription subscription,
            Supplier<Future<String>> tokens,
            Listener listener,
            int idleTimeoutSeconds) {
        WebSocketClientOptions options = new WebSocketClientOptions().setReadIdleTimeout(idleTimeoutSeconds);
        return new EventStream(vertx, subscription, tokens, listener, options).open();
    }

    private Future<EventStream> open() {
        context.runOnContext(v -> connect());
        return subscribed.future().map(this);
    }

    private void connect() {
        if (closed) {
            return;
        }
        Future.succeededFuture()
                .compose(v -> tokens.get())
                .onComplete((token, failure) -> context.runOnContext(v -> {
                    if (failure == null) {
                        connect(token);
                    } else {
                        handleConnectionLoss(failure);
                    }
                }));
    }

    private void connect(String token) {
        client.connect(new WebSocketConnectOptions()
                        .setAbsoluteURI(address())
                        .putHeader("Authorization", "Bearer " + token))
                .onSuccess(this::connected)
                .onFailure(failure -> handleConnectionLoss(
                        failure instanceof UpgradeRejectedException rejected
                                ? new ProblemException(
                                        Problem.of(rejected.getStatus(), rejected.getHeaders(), rejected.getBody()))
                                : unreachable(failure.getMessage())));
    }

    private String address() {
        String service = RestClient.address(
                subscription.services().get(attempts % subscription.services().size()));
        return "ws" + service.substring("http".length()) + "/v1/stream";
    }

    private ConnectException unreachable(String cause) {
        return new ConnectException("connection to the event stream at %s failed: %s".formatted(address(), cause));
    }

    @SuppressWarnings("ReferenceEquality") // Only the same instance may match.
    private void connected(WebSocket connection) {
        if (closed) {
            connection.close();
            return;
        }
        socket = connection;
        connection.textMessageHandler(text -> {
            if (connection == socket) {
                receive(new JsonObject(text));
            }
        });
        connection.closeHandler(v -> {
            if (connection == socket) {
                handleConnectionLoss(unreachable("closed with status %s, reason: %s"
                        .formatted(connection.closeStatusCode(), connection.closeReason())));
            }
        });
        connection.writeTextMessage(new JsonObject()
                .put("type", "subscribe")
                .put("id", "countersign")
                .put("filter", subscription.filter())
                .put("cursor", cursor)
                .encode());
    }

    private void receive(JsonObject message) {
        switch (message.getString("type")) {
            case "event" -> notifyListener(message, () -> listener.event(ChangeEvent.of(message)));
            case "subscribed" -> {
                disconnected = false;
                cursor = message.getString("cursor");
                subscribed.tryComplete();
            }
            case "heartbeat", "closing" -> {
                backoffMillis = INITIAL_BACKOFF_MILLIS;
                cursor = message.getString("cursor");
            }
            case "gap" -> notifyListener(message, () -> listener.gap(message));
            case "refused" -> refused(message);
            default -> {} // Ignore unknown message types, because newer servers may add some.
        }
    }

    /**
     * Passes a message to the listener. If the listener returns normally, this method advances the cursor (the position
     * from which the stream resumes). If the listener throws, the stream reconnects.
     */
    private void notifyListener(JsonObject message, Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException failed) {
            disconnect(failed);
            return;
        }
        cursor = message.getString("cursor");
        backoffMillis = INITIAL_BACKOFF_MILLIS;
    }

    /**
     * Handles the service's refusal of a subscription. There are three cases:
     *
     * <ul>
     *   <li>The requested events have already been deleted. The listener is told that it missed events, and the cursor
     *       moves to the oldest available event. The service then closes the connection.
     *   <li>The error is transient. The stream reconnects.
     *   <li>The error is permanent. The stream ends.
     * </ul>
     */
    private void refused(JsonObject message) {
        if (message.containsKey("cursor")) {
            notifyListener(message, () -> listener.gap(message));
            return;
        }
        JsonObject problem = message.getJsonObject("problem");
        ProblemException refused = new ProblemException(Problem.of(problem.getInteger("status", 0), problem));
        if (refused.problem().retryable()) {
            disconnect(refused);
            return;
        }
        close();
        listener.ended(refused);
        subscribed.tryFail(refused);
    }

    private void disconnect(Throwable cause) {
        WebSocket connection = socket;
        try {
            handleConnectionLoss(cause);
        } finally {
            connection.close();
        }
    }

    /**
     * Reconnects after a lost connection, using the subscription's next service address. The listener is notified once
     * per outage.
     *
     * <p>If the stream has never been open, each address is tried only once. If none of them works, opening the stream
     * fails.
     */
    private void handleConnectionLoss(Throwable cause) {
        socket = null;
        attempts++;
        if (closed) {
            return;
        }
        boolean hasSubscribed = subscribed.future().isComplete();
        if (!hasSubscribed && attempts >= subscription.services().size()) {
            close();
            subscribed.tryFail(cause);
            return;
        }
        vertx.timer(backoffMillis).onSuccess(v -> connect());
        backoffMillis = Math.min(MAX_BACKOFF_MILLIS, backoffMillis * 3 / 2);
        // The listener comes last, so that its failure cannot prevent the reconnection.
        if (hasSubscribed && !disconnected) {
            disconnected = true;
            listener.interrupted(cause);
        }
    }

    /** Closes the stream permanently. */
    @Override
    public void close() {
        closed = true;
        WebSocket open = socket;
        if (open != null) {
            open.close();
        }
        client.close();
    }
}
