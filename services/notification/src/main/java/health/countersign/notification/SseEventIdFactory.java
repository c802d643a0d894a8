package health.countersign.notification;

import health.countersign.domain.OrganizationId;
import health.countersign.notification.StreamTicketService.Ticket;
import health.countersign.notification.cursor.CursorCodec;
import health.countersign.notification.cursor.SubscriptionPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Creates the event ids of one SSE stream. Each id is a cursor from which the stream can resume. For a browser, the id
 * also authorizes reconnects. A browser opens its stream with a one-time ticket in the URL, and its EventSource
 * reconnects to that same URL. The used ticket is then accepted only together with an event id. EventSource sends the
 * id in a header that is not logged.
 */
record SseEventIdFactory(
        CursorCodec cursors, OrganizationId subscriber, Optional<Ticket> ticket, StreamTicketService tickets) {
    /**
     * How long a browser can use an SSE event id to reconnect, if page scripts can see that id. A script could put the
     * id into a URL, and URLs are logged. The limit therefore equals the maximum lifetime of an access token.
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
