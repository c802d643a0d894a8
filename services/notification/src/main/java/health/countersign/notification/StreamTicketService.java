package health.countersign.notification;

import health.countersign.domain.Base64Url;
import health.countersign.domain.OrganizationId;
import health.countersign.notification.cursor.CursorCodec;
import health.countersign.notification.stream.SubscriberIdentity;
import health.countersign.platform.AesGcm;
import health.countersign.platform.auth.Caller;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Issues and redeems one-time tickets. Browsers need them because they cannot send a bearer token when opening a
 * stream. A ticket contains the caller's encrypted identity. All replicas share the same persistent encryption key, so
 * any replica accepts the ticket, even after a restart. Confined to one Vert.x context.
 */
final class StreamTicketService {
    static final Duration LIFETIME = Duration.ofSeconds(30);
    private static final int MAX_USED = 10_000;

    /** The decrypted contents of a ticket that this service issued. */
    record Ticket(String text, SubscriberIdentity reader, Instant issued) {
        Caller caller() {
            return reader.caller();
        }
    }

    private final InstantSource clock;
    private final AesGcm key;
    private final Duration session;
    /**
     * The one-time tickets that have already been used, keyed by the ticket string. Each is retained until it is too
     * old to open a stream.
     */
    private final Map<String, Instant> used = new HashMap<>();

    /**
     * Creates the ticket service.
     *
     * @param secret the secret shared by all replicas
     * @param session how long a ticket's stream can be resumed, measured from the time at which the ticket is issued
     */
    StreamTicketService(InstantSource clock, byte[] secret, Duration session) {
        this.clock = clock;
        this.key = new AesGcm(CursorCodec.derive(secret, "countersign/ticket/v1"));
        this.session = session;
    }

    Instant now() {
        return clock.instant();
    }

    String issue(SubscriberIdentity reader) {
        Caller caller = reader.caller();
        JsonObject content = new JsonObject()
                .put("organization", caller.organization().value())
                .put("subject", caller.subject())
                .put("scopes", new JsonArray(List.copyOf(caller.scopes())))
                .put("purpose", reader.purpose().orElse(null))
                .put("issued", now().toEpochMilli());
        return Base64Url.encode(key.encrypt(content.toBuffer().getBytes(), ""));
    }

    /**
     * Uses up a one-time ticket and returns its contents. Returns empty if the ticket has expired or has already been
     * used on this replica.
     */
    Optional<Ticket> redeem(String text) {
        Instant now = now();
        used.values().removeIf(end -> !now.isBefore(end));
        return read(text)
                .filter(ticket -> now.isBefore(ticket.issued().plus(LIFETIME)))
                .filter(ticket -> used.size() < MAX_USED
                        && used.putIfAbsent(text, ticket.issued().plus(LIFETIME)) == null);
    }

    /**
     * Decrypts a ticket without using it up, even if it has already been redeemed. Returns empty if this service did
     * not issue the ticket, or if the ticket's session has ended.
     */
    Optional<Ticket> read(String text) {
        try {
            return key.decrypt(Base64Url.decode(text), "")
                    .map(content -> ticket(text, Buffer.buffer(content).toJsonObject()))
                    .filter(ticket -> now().isBefore(sessionEnd(ticket)));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the time until which the ticket's stream may be resumed. */
    Instant sessionEnd(Ticket ticket) {
        return ticket.issued().plus(session);
    }

    private static Ticket ticket(String text, JsonObject content) {
        Instant issued = Instant.ofEpochMilli(content.getLong("issued"));
        Caller caller = new Caller(
                new OrganizationId(content.getString("organization")),
                content.getJsonArray("scopes").stream().map(String::valueOf).collect(Collectors.toSet()),
                content.getString("subject"),
                issued);
        SubscriberIdentity reader = new SubscriberIdentity(caller, Optional.ofNullable(content.getString("purpose")));
        return new Ticket(text, reader, issued);
    }
}
