package health.countersign.notification;

import health.countersign.domain.OrganizationId;
import health.countersign.notification.webhook.WebhookSettings;
import health.countersign.platform.ProgramSettings;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.operations.LogSettings;
import health.countersign.platform.operations.ManagementSettings;
import health.countersign.platform.settings.Default;
import health.countersign.platform.settings.Secret;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the notification service is told.
 *
 * @param consortium file of the signed consortium document and its annex
 * @param catalogue JSON file of code to sentence, shown with refusals; without it codes stand alone
 * @param cursorKey authenticates cursors and encrypts subscriptions: the same for all replicas and over restarts, at
 *     least 32 bytes
 * @param window how many notifications are kept in memory, of about a kilobyte each, and so many changes that ended;
 *     older ones are read from the log again
 * @param services where browsers reach the services of organizations, such as {@code
 *     https://records.hospital-a.example}, which the dashboard asks for the numbers of claims, and at which events name
 *     the Provenance of a change
 * @param stream what subscribers are granted
 * @param webhooks how events are sent to endpoints
 */
public record NotificationSettings(
        ManagementSettings management,
        LogSettings logs,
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
        if (window < 1_000) {
            throw new IllegalArgumentException("'window' must be 1000 or more");
        }
        if (cursorKey.reveal().getBytes(StandardCharsets.UTF_8).length < 32) {
            throw new IllegalArgumentException("'cursor-key' must be a random string of at least 32 bytes");
        }
    }

    /** Where it is recorded who heard of which card. */
    Path reads() {
        return stream.reads().orElseGet(() -> consortium.resolveSibling("reads-of-streams.jsonl"));
    }

    /** Where it is noted how far the log was read. */
    Path bookmark() {
        return reads().resolveSibling("position-of-streams");
    }

    /**
     * What subscribers are granted.
     *
     * @param heartbeat how often a websocket is pinged and told where it is
     * @param slow how long a subscriber may take nothing while something waits for it
     * @param session how long a websocket lasts before it has to authenticate again, and an event source may come back
     *     with its ticket
     * @param connections how many websockets and how many event streams there may be
     * @param origins origins of other pages from which browsers may connect, such as {@code https://portal.example}
     * @param reads file of the record of who heard of which card; without it {@code reads-of-streams.jsonl} beside the
     *     consortium file
     * @param publicUrl where subscribers reach this service; without it, what each request says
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
                throw new IllegalArgumentException("'public-url' must be like https://stream.hospital-a.example");
            }
            if (connections < 1 || heartbeat.isZero() || slow.isZero() || session.isZero()) {
                throw new IllegalArgumentException("'connections' and all durations must be positive");
            }
        }

        /** A browser's page must be ours, from the same host, or from an origin that we were told of. */
        boolean allow(String origin, String host) {
            return origin == null
                    || origins.contains(origin)
                    || origin.equals("http://" + host)
                    || origin.equals("https://" + host);
        }
    }
}
