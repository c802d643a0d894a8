package health.countersign.notification;

import health.countersign.domain.OrganizationId;
import health.countersign.notification.StreamTicketService.Ticket;
import health.countersign.notification.cursor.CursorCodec;
import health.countersign.notification.cursor.SubscriptionPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Creates the event ids of one SSE stream. Each id is a cursor from which the stream can resume.
 *
 * <p>For a browser, the id also serves as a credential. The browser first authenticates with a ticket in the URL. URLs
 * can end up in logs, so the ticket alone works only once. To reconnect, the browser needs both the ticket and an event
 * id. EventSource sends the id in a header, which is not logged.
 */
record SseEventIdFactory(
        CursorCodec cursors, OrganizationId subscriber, Optional<Ticket> ticket, StreamTicketService tickets) {
    /**
     * How long a notification's SSE event id remains valid for reconnecting. The id acts as a credential, and a page
     * script could leak it through a logged URL. It therefore expires as quickly as an access token.
     */
    private static final Duration VISIBLE_ID_LIFETIME = Duration.ofMinutes(10);

    /**
     * Returns the SSE event id to send with a notification. The id also serves as a credential for reconnecting. Page
     * scripts can read the id and might leak it, so it expires quickly.
     */
    String visibleId(SubscriptionPosition at) {
        return id(at, tickets.now().plus(VISIBLE_ID_LIFETIME));
    }

    /**
     * Returns an SSE event id with which the browser can reconnect until its session ends. This id is a long-lived
     * credential. It is never attached to a notification, because page scripts read notifications and could leak the
     * id.
     */
    String hiddenId(SubscriptionPosition at) {
        return id(at, ticket.map(tickets::sessionEnd).orElse(Instant.MAX));
    }

    private String id(SubscriptionPosition at, Instant until) {
        return ticket.map(opener -> cursors.encode(subscriber, at, opener.text(), until))
                .orElseGet(() -> cursors.encode(subscriber, at));
    }
}
