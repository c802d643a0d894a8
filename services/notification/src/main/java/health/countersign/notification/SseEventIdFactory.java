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
 * <p>For a browser, the id also serves as a credential. The browser opens its stream with a one-time ticket in the URL,
 * and reconnects to the same URL. The server accepts the used ticket again only together with an event id. EventSource
 * sends that id in a header, which is not logged.
 */
record SseEventIdFactory(
        CursorCodec cursors, OrganizationId subscriber, Optional<Ticket> ticket, StreamTicketService tickets) {
    /**
     * How long an SSE event id that is visible to page scripts authorizes a browser to reconnect. It equals the maximum
     * lifetime of an access token, because a script could leak the id into a logged URL.
     */
    private static final Duration VISIBLE_ID_LIFETIME = Duration.ofMinutes(10);

    /** Returns an event id that page scripts can see. It authorizes a reconnect only for a short time. */
    String visibleId(SubscriptionPosition at) {
        return id(at, tickets.now().plus(VISIBLE_ID_LIFETIME));
    }

    /**
     * Returns an event id that only the browser's EventSource sees, not page scripts. It authorizes a reconnect for the
     * whole session.
     */
    String hiddenId(SubscriptionPosition at) {
        return id(at, ticket.map(tickets::sessionEnd).orElse(Instant.MAX));
    }

    private String id(SubscriptionPosition at, Instant until) {
        return ticket.map(opener -> cursors.encode(subscriber, at, opener.text(), until))
                .orElseGet(() -> cursors.encode(subscriber, at));
    }
}
