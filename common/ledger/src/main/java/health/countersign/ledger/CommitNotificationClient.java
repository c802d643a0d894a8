package health.countersign.ledger;

import health.countersign.domain.Backoff;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.ledger.Ledger.Committed;
import health.countersign.ledger.Ledger.Subscription;
import health.countersign.network.OutboundProxy;
import health.countersign.network.TlsFailures;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Subscribes to a node's stream of committed transactions. When the connection breaks, it reconnects to the next node,
 * and keeps trying indefinitely.
 */
final class CommitNotificationClient {
    private static final Logger LOG = LoggerFactory.getLogger(CommitNotificationClient.class);
    private static final JsonLimits LIMITS = JsonLimits.ofBytes(64 * 1024);
    private static final Duration PING_INTERVAL = Duration.ofSeconds(10);
    private static final Duration READ_IDLE_TIMEOUT = Duration.ofSeconds(30);
    private static final Backoff RECONNECT_MILLIS = Backoff.doubling(100, 5_000);

    private final Vertx vertx;
    private final WebSocketClient client;
    private final List<URI> nodes;
    private final long timeout;

    CommitNotificationClient(Vertx vertx, BigchainDbSettings settings) {
        this.vertx = vertx;
        this.nodes =
                settings.nodes().stream().map(BigchainDbSettings.Node::stream).toList();
        this.timeout = settings.timeout().toMillis();
        this.client = vertx.createWebSocketClient(new WebSocketClientOptions()
                .setConnectTimeout((int) timeout)
                .setMaxMessageSize(LIMITS.bytes())
                // Set an idle timeout to detect a node that died without closing the connection. Such a node no longer
                // answers pings, so the connection becomes idle.
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                .setReadIdleTimeout((int) READ_IDLE_TIMEOUT.toMillis()));
    }

    /**
     * Subscribes to a node's stream of committed transactions. The future succeeds after the first connection attempt,
     * even if that attempt failed and will be retried.
     */
    Future<Subscription> follow(Consumer<Committed> onCommitted, Runnable onReconnected) {
        StreamSubscription subscription = new StreamSubscription(onCommitted, onReconnected);
        return subscription.connect().transform(firstAttempt -> Future.succeededFuture(subscription));
    }

    void close() {
        client.close();
    }

    private Future<WebSocket> open(URI node) {
        WebSocketConnectOptions options =
                new WebSocketConnectOptions().setAbsoluteURI(node.toString()).setTimeout(timeout);
        OutboundProxy.forUrl(node.toString()).ifPresent(options::setProxyOptions);
        return client.connect(options);
    }

    private static void read(String message, Consumer<Committed> onCommitted) {
        Object tree = null;
        try {
            tree = StrictJson.read(message.getBytes(StandardCharsets.UTF_8), LIMITS);
        } catch (MalformedJsonException notJson) {
            LOG.debug("Ignored a message from the ledger's event stream because it is not valid JSON", notJson);
        }
        if (tree instanceof Map<?, ?> map
                && map.get("height") instanceof Long height
                && map.get("asset_id") instanceof String assetId
                && map.get("transaction_id") instanceof String transactionId) {
            onCommitted.accept(new Committed(height, assetId, transactionId));
        } else {
            LOG.warn("Ignored an unexpected message from the ledger's event stream");
        }
    }

    private final class StreamSubscription implements Subscription {
        private final Consumer<Committed> onCommitted;
        private final Runnable onReconnected;
        private int node;
        private int failures;
        private boolean closed;
        private WebSocket socket;

        StreamSubscription(Consumer<Committed> onCommitted, Runnable onReconnected) {
            this.onCommitted = onCommitted;
            this.onReconnected = onReconnected;
        }

        Future<Void> connect() {
            return open(nodes.get(node))
                    .onSuccess(this::onConnected)
                    .onFailure(failure -> {
                        LOG.warn(
                                "Cannot connect to the ledger's event stream at {}: {}",
                                nodes.get(node),
                                TlsFailures.explain(failure).getMessage());
                        scheduleReconnect();
                    })
                    .mapEmpty();
        }

        private synchronized void onConnected(WebSocket connected) {
            if (closed) {
                connected.close();
                return;
            }
            socket = connected;
            failures = 0;
            long ping = vertx.setPeriodic(PING_INTERVAL.toMillis(), timer -> connected.writePing(Buffer.buffer("?")));
            connected.textMessageHandler(message -> read(message, onCommitted));
            connected.exceptionHandler(
                    failure -> LOG.warn("Lost the connection to the ledger's event stream: {}", failure.getMessage()));
            connected.closeHandler(end -> {
                vertx.cancelTimer(ping);
                scheduleReconnect();
            });
        }

        private synchronized void scheduleReconnect() {
            if (closed) {
                return;
            }
            socket = null;
            node = (node + 1) % nodes.size();
            long pause = RECONNECT_MILLIS.delay(failures);
            failures++;
            vertx.setTimer(pause, timer -> connect().onSuccess(connected -> onReconnected.run()));
        }

        @Override
        public synchronized void close() {
            closed = true;
            if (socket != null) {
                socket.close();
            }
        }
    }
}
