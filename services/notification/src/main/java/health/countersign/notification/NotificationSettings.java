package health.countersign.notification;

import health.countersign.domain.OrganizationId;
import health.countersign.notification.webhook.WebhookSettings;
import health.countersign.platform.ProcessSettings;
import health.countersign.platform.ProgramSettings;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.settings.Default;
import health.countersign.platform.settings.Inline;
import health.countersign.platform.settings.Secret;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Settings of the notification service.
 *
 * @param consortium the file with the signed consortium document and the ids of its lanes
 * @param catalogue a JSON file that maps reason codes to the messages that are shown with refusals; without this file,
 *     only the codes are shown
 * @param cursorKey the key that is used to authenticate cursors and to encrypt subscriptions. It must have at least 32
 *     bytes, and must be the same on all replicas and across restarts.
 * @param window the number of notifications (about a kilobyte each) that are held in memory. The same limit applies to
 *     finished changes. Older ones are reread from Kafka.
 * @param services the URLs at which browsers reach the organizations' services, such as {@code
 *     https://records.hospital-a.example}. The dashboard looks up claim identifiers at these URLs, and notifications
 *     use them to link to the Provenance of a change.
 * @param stream limits and options for subscribers
 * @param webhooks how events are sent to webhook endpoints
 */
public record NotificationSettings(
        @Inline ProcessSettings process,
        HttpSettings http,
        AuthSettings auth,
        KafkaSettings kafka,
        Path consortium,
        Optional<Path> catalogue,
        Secret cursorKey,
        @Default("50000") int window,
        Map<String, URI> services,
        StreamSettings stream,
        WebhookSettings webhooks)
        implements ProgramSettings {
    public NotificationSettings {
        services = Map.copyOf(services);
        services.keySet().forEach(OrganizationId::new);
        if (webhooks.organization().isEmpty()
                && !auth.issuers().values().stream().allMatch(AuthSettings.Issuer::namesOrganizations)) {
            throw new IllegalArgumentException("the local issuer under 'auth.issuers' must list under"
                    + " 'organizations' those that its tokens may name. See docs/upgrade.md#from-050");
        }
        if (window < 1_000) {
            throw new IllegalArgumentException(
                    "'window' (the number of notifications buffered in memory) must be at least 1000");
        }
        if (cursorKey.reveal().getBytes(StandardCharsets.UTF_8).length < 32) {
            throw new IllegalArgumentException("'cursor-key' must be a random string of at least 32 bytes");
        }
    }

    /** Returns the path of the access audit log, which records who was notified about which card. */
    Path reads() {
        return stream.reads().orElseGet(() -> consortium.resolveSibling("reads-of-streams.jsonl"));
    }

    /**
     * Returns the path of the checkpoint file, which stores the Kafka offsets from which this service resumes after a
     * restart.
     */
    Path checkpointFile() {
        return reads().resolveSibling("position-of-streams");
    }

    /** Returns the path of the local copy of the webhook subscriptions. */
    Path subscriptionsFile() {
        return reads().resolveSibling("webhook-subscriptions");
    }

    /**
     * Limits and options for subscribers.
     *
     * @param heartbeat how often the server pings a WebSocket client and sends it the current cursor
     * @param slow how long a subscriber may leave data unread before the server disconnects it
     * @param session how long a WebSocket may stay open before its client must authenticate again. For the same length
     *     of time, a browser's EventSource can reconnect with the ticket that opened its stream.
     * @param connections the maximum number of open WebSockets. The same maximum applies separately to SSE streams.
     * @param origins other origins from which browsers may connect, such as {@code https://portal.example}
     * @param reads the file of the access audit log, which records who was notified about which card; defaults to
     *     {@code reads-of-streams.jsonl} next to the consortium file
     * @param publicUrl the URL at which subscribers reach this service; by default it is derived from each request
     */
    public record StreamSettings(
            @Default("30s") Duration heartbeat,
            @Default("10s") Duration slow,
            @Default("12h") Duration session,
            @Default("1000") int connections,
            Set<String> origins,
            Optional<Path> reads,
            Optional<URI> publicUrl) {
        public StreamSettings {
            origins = Set.copyOf(origins);
            if (publicUrl
                    .filter(url -> !url.toString().matches("https?://[^/?#]+(/[^?#]*)?"))
                    .isPresent()) {
                throw new IllegalArgumentException(
                        "'public-url' must be an HTTP(S) URL without a query or fragment, such as"
                                + " https://stream.hospital-a.example");
            }
            if (connections < 1) {
                throw new IllegalArgumentException("'connections' must be at least 1");
            }
            if (heartbeat.isZero()) {
                throw new IllegalArgumentException("'heartbeat' must be a positive duration");
            }
            if (slow.isZero()) {
                throw new IllegalArgumentException("'slow' must be a positive duration");
            }
            if (session.isZero()) {
                throw new IllegalArgumentException("'session' must be a positive duration");
            }
        }

        /** Returns whether the request has no origin, comes from this host, or comes from a configured origin. */
        boolean allowsOrigin(String origin, String host) {
            return origin == null
                    || origins.contains(origin)
                    || origin.equals("http://" + host)
                    || origin.equals("https://" + host);
        }
    }
}
