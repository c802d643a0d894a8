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
     * How long a browser can use the SSE event id of a notification to reconnect. The id works as a credential, and a
     * script on the page could leak it into a URL that gets logged. The id therefore has the same maximum lifetime as
     * an access token.
     */
    private static final Duration VISIBLE_ID_LIFETIME = Duration.ofMinutes(10);

    /**
     * Returns the SSE event id to send with a notification. Scripts on the page can read this id, so the browser can
     * reconnect with it only for a short time.
     */
    String visibleId(SubscriptionPosition at) {
        return id(at, tickets.now().plus(VISIBLE_ID_LIFETIME));
    }

    /**
     * Returns an SSE event id with which the browser can reconnect for the whole session. It is meant for the browser's
     * EventSource, and is never attached to the notifications that the page's scripts receive.
     */
    String hiddenId(SubscriptionPosition at) {
        return id(at, ticket.map(tickets::sessionEnd).orElse(Instant.MAX));
    }

    private String id(SubscriptionPosition at, Instant until) {
        return ticket.map(opener -> cursors.encode(subscriber, at, opener.text(), until))
                .orElseGet(() -> cursors.encode(subscriber, at));
    }
}
