package health.countersign.gateway.hl7v2.feed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.MemberServiceConnection;
import health.countersign.gateway.delivery.MessageReceiver;
import health.countersign.gateway.delivery.UnavailableException;
import health.countersign.gateway.hl7v2.feed.CommitEventReader.Event;
import health.countersign.gateway.journal.Journal;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.OutboundTokenProvider;
import health.countersign.platform.auth.PeerServiceCallSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.function.Uncheck;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the changes that other organizations commit, and queues them as HL7 v2 messages for a receiving system. Its
 * position in the notification stream advances only after a change's messages are stored. Confined to one event loop.
 */
public final class OutboundFeed {
    private static final long RETRY_MILLIS = 1_000;

    /**
     * The maximum number of attempts to fetch a committed change before the feed skips it. The limit does not apply
     * while the organization's service reports the change as pending.
     */
    private static final int MAX_TRIES = 60;

    private static final Logger LOG = LoggerFactory.getLogger(OutboundFeed.class);

    private final FeedContext context;
    private final MllpSender mllpSender;
    private final CommitEventReader eventReader;
    private final FeedSettings settings;
    private final String cursorKey;
    private int tries;
    private boolean failing;
    private boolean stopped;

    /**
     * The dependencies that all outbound HL7 v2 feeds of a gateway share. {@code tokens} configures how the feeds
     * obtain access tokens.
     */
    public record FeedContext(
            Vertx vertx,
            OrganizationId self,
            PeerServiceCallSettings tokens,
            InstantSource clock,
            MemberServiceConnection service,
            Journal journal,
            MessageReceiver receiver) {}

    public OutboundFeed(FeedContext context, FeedSettings settings, MllpSender mllpSender) {
        PeerServiceCallSettings base = context.tokens();
        PeerServiceCallSettings tokens = new PeerServiceCallSettings(
                Map.of(), settings.audience().or(base::audience), base.oauth(), base.local(), base.timeout());
        this.context = context;
        this.mllpSender = mllpSender;
        this.eventReader = new CommitEventReader(
                context.vertx(),
                settings.events(),
                new OutboundTokenProvider(context.vertx(), tokens, context.self(), context.clock(), "cards:read"),
                context.self());
        this.settings = settings;
        this.cursorKey = "feed " + mllpSender.name();
    }

    /** Starts the feed. A new feed begins with the changes that are committed from now on. */
    public Future<Void> start() {
        return context.journal()
                .note(cursorKey)
                .compose(cursor -> cursor.isPresent()
                        ? Future.<Void>succeededFuture()
                        : context.journal()
                                .note(
                                        cursorKey,
                                        Instant.ofEpochMilli(context.clock().millis())
                                                .toString()))
                .onSuccess(noted -> follow());
    }

    /** Health check that fails while the outbound feed is unable to read and process committed changes. */
    public Future<Void> available() {
        return failing
                ? Future.failedFuture("the outbound feed cannot read or queue committed changes")
                : Future.succeededFuture();
    }

    public Future<Void> stop() {
        stopped = true;
        return eventReader.close().eventually(mllpSender::close);
    }

    private void follow() {
        if (stopped) {
            return;
        }
        context.journal()
                .note(cursorKey)
                .compose(cursor -> eventReader.after(cursor.orElseThrow()))
                .compose(this::enqueue)
                .onComplete(done -> {
                    if (done.failed() && !failing && !stopped) {
                        LOG.atWarn()
                                .addKeyValue("feed", mllpSender.name())
                                .addKeyValue("failure", done.cause().getClass().getSimpleName())
                                .log("failed to read or queue committed changes for an outbound feed; retrying");
                    }
                    failing = done.failed();
                    if (!stopped) {
                        long pause = Math.max(
                                RETRY_MILLIS, context.service().overloadPause().toMillis());
                        context.vertx().setTimer(failing ? pause : 1, again -> follow());
                    }
                });
    }

    private Future<Void> enqueue(List<Event> events) {
        return SequentialFutures.each(
                events,
                event -> enqueue(event).compose(queued -> context.journal().note(cursorKey, event.cursor())));
    }

    private Future<Void> enqueue(Event event) {
        if (event.kind().equals("gap")) {
            LOG.atError()
                    .addKeyValue("feed", mllpSender.name())
                    .log("the outbound HL7 v2 feed missed some changes, because Kafka deleted their"
                            + " events before it read them");
        }
        JsonNode data = event.kind().equals("notification")
                ? Uncheck.get(() -> FhirServer.JSON.readTree(event.data())).path("data")
                : MissingNode.getInstance();
        if (!data.has("change")
                || data.path("author").asText().equals(context.self().value())) {
            return Future.succeededFuture();
        }
        String change = data.path("change").asText();
        String author = data.path("author").asText();
        MemberServiceConnection service = context.service();
        return service.fhir()
                .read("Provenance/" + change)
                .compose(provenance -> provenance.isEmpty()
                        ? handleMissing(change)
                        : new OutboundMessageBuilder(service.fhir(), service::trace, settings, provenance.get(), author)
                                .build()
                                .compose(this::store));
    }

    private Future<Void> store(List<Buffer> all) {
        tries = 0;
        return SequentialFutures.each(all, message -> context.receiver().accept(mllpSender, message));
    }

    /**
     * Handles a committed change for which the organization's service returned no Provenance resource. The service
     * might not have seen the commit yet, so the feed retries the lookup. However, the service never returns a change
     * that is erased or inaccessible, so the feed skips the change after the last retry, unless the service reports
     * that it still expects the change.
     */
    private Future<Void> handleMissing(String change) {
        return context.service().trace(change).compose(trace -> {
            boolean hidden =
                    trace.path("settled").asBoolean() && trace.path("changes").isEmpty();
            if (hidden || trace.at("/changes/0/content").asText().equals("closed")) {
                // This organization may not read the change, because it is restricted or its card is locked.
                tries = 0;
                return Future.succeededFuture();
            }
            boolean awaited =
                    !trace.has("changes") || !trace.at("/changes/0/final").asBoolean(true);
            if (awaited || ++tries < MAX_TRIES) {
                return Future.failedFuture(
                        new UnavailableException("The change is not yet available from the organization's service."));
            }
            tries = 0;
            LOG.atWarn()
                    .addKeyValue("feed", mllpSender.name())
                    .addKeyValue("change", change)
                    .log("the outbound HL7 v2 feed skipped a change that it could not fetch from the"
                            + " organization's service; the change may be erased or inaccessible");
            return Future.succeededFuture();
        });
    }
}
