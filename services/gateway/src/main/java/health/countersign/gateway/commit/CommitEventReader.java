package health.countersign.gateway.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.OrganizationId;
import health.countersign.network.OutboundProxy;
import health.countersign.network.RedirectException;
import health.countersign.network.TlsFailures;
import health.countersign.platform.auth.OutboundTokenProvider;
import health.countersign.platform.auth.PeerServiceCallSettings;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.parsetools.RecordParser;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the notification service's server-sent events over one open connection. It stops reading while its queue is
 * full, so that no backlog builds up in memory. Confined to one event loop.
 */
final class CommitEventReader {
    private static final int MAX_EVENTS = 200;

    /** Idle timeout. The notification service sends a keep-alive every 15 seconds. */
    private static final long IDLE_TIMEOUT_MILLIS = 60_000;

    private static final int MAX_LINE_LENGTH = 1_000_000;

    private static final String TOKEN_ADVICE =
            "; check the setting 'audience', and that the notification service trusts the token's issuer";

    private final Vertx vertx;
    private final HttpClient client;
    private final CommitSource source;
    private final OutboundTokenProvider tokens;
    private final OrganizationId self;
    private final Deque<Event> events = new ArrayDeque<>();
    private Optional<OpenStream> stream = Optional.empty();

    /**
     * A server-sent event from the notification service. Its kind is {@code notification} (carries data), {@code gap}
     * (reports missed events) or {@code cursor} (only advances the stream position).
     */
    record Event(String kind, String cursor, String data) {}

    CommitEventReader(FollowerContext context, CommitSource source) {
        PeerServiceCallSettings base = context.tokens();
        PeerServiceCallSettings settings = new PeerServiceCallSettings(
                Map.of(), source.audience().or(base::audience), base.oauth(), base.local(), base.timeout());
        this.vertx = context.vertx();
        this.client = vertx.createHttpClient();
        this.source = source;
        this.self = context.self();
        this.tokens = new OutboundTokenProvider(vertx, settings, self, context.clock(), "cards:read");
    }

    /**
     * Waits for the next event, and returns it without removing it. Fails if the stream ends first.
     *
     * @param cursor the cursor of the last removed event, at which a new connection starts
     */
    Future<Event> peek(String cursor) {
        if (!events.isEmpty()) {
            return Future.succeededFuture(events.peek());
        }
        return stream.map(OpenStream::awaitEvent)
                .orElseGet(() -> connect(cursor))
                .map(arrived -> events.element());
    }

    /** Removes the event that {@link #peek} returned. */
    void remove() {
        events.remove();
    }

    /** Returns whether another event has arrived after the one that {@link #peek} returned. */
    boolean hasMore() {
        return events.size() > 1;
    }

    Future<Void> close() {
        return client.close();
    }

    private Future<Void> connect(String cursor) {
        return tokens.tokenFor(self)
                .compose(token -> client.request(OutboundProxy.requestTo(source.urlAfter(cursor))
                        .setIdleTimeout(IDLE_TIMEOUT_MILLIS)
                        .putHeader("authorization", "Bearer " + token)))
                .recover(failure -> Future.failedFuture(TlsFailures.explain(failure)))
                .compose(request -> request.send().compose(this::read));
    }

    private Future<Void> read(HttpClientResponse response) {
        String oldest = response.getHeader("x-oldest-cursor");
        if (response.statusCode() == 410 && oldest != null) {
            events.add(new Event("gap", oldest, ""));
            return Future.succeededFuture();
        }
        if (response.statusCode() != 200) {
            tokens.invalidate(self);
            return RedirectException.isRedirect(response.statusCode())
                    ? Future.failedFuture(new RedirectException(response.statusCode(), response.getHeader("location")))
                    : Future.failedFuture("the notification service returned HTTP " + response.statusCode()
                            + (response.statusCode() == 401 ? TOKEN_ADVICE : ""));
        }
        stream = Optional.of(new OpenStream(response));
        return stream.get().awaitEvent();
    }

    /** One response of the notification service, which adds its events to the queue. */
    private final class OpenStream {
        private final HttpClientResponse response;
        private final RecordParser lines;
        private final Map<String, String> fields = new HashMap<>();
        private final long idleTimer;
        private Promise<Void> arrival = Promise.promise();
        private boolean idle;
        private boolean ended;

        OpenStream(HttpClientResponse response) {
            this.response = response;
            this.idleTimer = vertx.setPeriodic(IDLE_TIMEOUT_MILLIS / 2, tick -> endIfIdle());
            this.lines = RecordParser.newDelimited("\n", response).maxRecordSize(MAX_LINE_LENGTH);
            lines.exceptionHandler(failure -> end())
                    .endHandler(done -> end())
                    .handler(line -> parseLine(line.toString(UTF_8).strip()));
        }

        Future<Void> awaitEvent() {
            arrival = Promise.promise();
            lines.resume();
            return arrival.future();
        }

        /** Adds a line to the current event's fields, and queues the event when an empty line completes it. */
        private void parseLine(String line) {
            idle = false;
            if (!line.isEmpty()) {
                String[] parts = line.split(": ?", 2);
                fields.put(parts[0], parts.length > 1 ? parts[1] : "");
                return;
            }
            if (fields.containsKey("id") && !ended) {
                events.add(new Event(
                        fields.getOrDefault("event", "cursor"), fields.get("id"), fields.getOrDefault("data", "")));
                arrival.tryComplete();
            }
            fields.clear();
            if (events.size() >= MAX_EVENTS) {
                lines.pause();
            }
        }

        private void endIfIdle() {
            if (idle) {
                end();
            }
            idle = true;
        }

        private void end() {
            if (!ended) {
                ended = true;
                stream = Optional.empty();
                vertx.cancelTimer(idleTimer);
                response.request().connection().close();
                arrival.tryFail("the stream of the notification service ended");
            }
        }
    }
}
