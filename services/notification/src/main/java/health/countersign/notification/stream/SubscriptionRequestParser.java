package health.countersign.notification.stream;

import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.notification.cursor.SubscriptionPosition;
import io.vertx.core.MultiMap;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses subscription requests from a WebSocket message or from query parameters. */
public record SubscriptionRequestParser(SubscriptionDependencies streams) {
    private static final List<String> LISTS = List.of("types", "sections", "organizations", "cards");

    /** Parses the optional fields {@code filter} and {@code cursor} of a message. */
    public Subscription.Request of(OrganizationId subscriber, Map<?, ?> message) {
        Object filter = message.get("filter");
        if (filter != null && !(filter instanceof Map<?, ?>)) {
            throw new MalformedException("/filter", "expected a JSON object");
        }
        Object cursor = message.get("cursor");
        if (cursor != null && !(cursor instanceof String)) {
            throw new MalformedException("/cursor", "expected a string");
        }
        NotificationFilter parsed = filter == null
                ? NotificationFilter.EVERYTHING
                : streams.filters().of((Map<?, ?>) filter);
        return request(subscriber, parsed, Optional.ofNullable((String) cursor));
    }

    /**
     * Parses a subscription request from query parameters. These are {@code own}, {@code cursor} and the
     * comma-separated lists {@code types}, {@code sections}, {@code organizations} and {@code cards}. The last event id
     * of a reconnecting SSE client takes precedence over {@code cursor}.
     */
    public Subscription.Request of(OrganizationId subscriber, MultiMap query, Optional<String> lastEventId) {
        Map<String, Object> filter = new HashMap<>();
        LISTS.stream()
                .filter(query::contains)
                .forEach(name -> filter.put(name, Arrays.asList(query.get(name).split(",", -1))));
        if (query.contains("own")) {
            filter.put("own", Boolean.parseBoolean(query.get("own")));
        }
        Optional<String> cursor = lastEventId.or(() -> Optional.ofNullable(query.get("cursor")));
        return request(subscriber, streams.filters().of(filter), cursor);
    }

    /** Returns whether the query requests a subscription as soon as the connection opens. */
    public static boolean requestsSubscription(MultiMap query) {
        return query.contains("cursor")
                || query.contains("own")
                || LISTS.stream().anyMatch(query::contains);
    }

    private Subscription.Request request(
            OrganizationId subscriber, NotificationFilter filter, Optional<String> cursor) {
        String from = cursor.orElse(SubscriptionDependencies.NOW);
        Optional<Instant> since = SubscriptionDependencies.parseTime(from);
        SubscriptionPosition position =
                streams.startPosition(subscriber, since.isPresent() ? SubscriptionDependencies.START : from);
        return new Subscription.Request(
                filter, position, since.isPresent() || from.equals(SubscriptionDependencies.START), since);
    }
}
