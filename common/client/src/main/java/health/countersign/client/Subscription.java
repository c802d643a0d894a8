package health.countersign.client;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;

/**
 * Selects the events that an {@link EventStream} receives, and the services that deliver them.
 *
 * @param services the URLs of the notification services. After an interruption, the stream resumes on the next service.
 *     All listed services must therefore accept each other's cursors
 * @param filter a JSON object that can restrict the events with the lists {@code types}, {@code sections}, {@code
 *     organizations} and {@code cards}. Its boolean field {@code own} selects the changes that the caller's
 *     organization submitted. An empty object selects all events
 * @param cursor the start position: the cursor of the last processed event, {@link #NOW} or {@link #START}
 */
public record Subscription(List<URI> services, JsonObject filter, String cursor) {
    /** The cursor for receiving only the events that occur from now on. */
    public static final String NOW = "now";
    /** The cursor for receiving all events, starting with the oldest that is still available. */
    public static final String START = "start";

    /**
     * Creates a subscription.
     *
     * @throws IllegalArgumentException if there is no service
     */
    public Subscription {
        services = List.copyOf(services);
        if (services.isEmpty()) {
            throw new IllegalArgumentException("a subscription must have at least one service URL");
        }
    }
}
