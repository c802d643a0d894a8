package health.countersign.gateway.hl7v2.feed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Section;
import health.countersign.gateway.commit.Commit;
import health.countersign.gateway.commit.CommitListener;
import health.countersign.gateway.commit.CommitSource;
import health.countersign.gateway.commit.FollowerContext;
import health.countersign.gateway.commit.VersionReader;
import health.countersign.gateway.delivery.MessageFormatHandler;
import health.countersign.gateway.delivery.MessageReceiver;
import health.countersign.gateway.delivery.UnavailableException;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Set;

/**
 * Queues the changes that other organizations commit as HL7 v2 messages for a receiving system. A change that cannot be
 * converted completely is held in the work list. Confined to one event loop.
 */
public final class OutboundFeed implements CommitListener {
    private final FollowerContext context;
    private final MessageReceiver receiver;
    private final FeedSettings settings;
    private final MllpSender sender;
    private final HeldChangeHandler held;

    public OutboundFeed(FollowerContext context, MessageReceiver receiver, FeedSettings settings, MllpSender sender) {
        this.context = context;
        this.receiver = receiver;
        this.settings = settings;
        this.sender = sender;
        this.held = new HeldChangeHandler(sender.name(), this::convertAgain);
    }

    /** Returns the formats under which the journal stores this feed's messages and held changes. */
    public List<MessageFormatHandler> formats() {
        return List.of(sender, held);
    }

    /** Returns the stream of commits that this feed must follow. */
    public CommitSource source() {
        return new CommitSource(
                "feed " + sender.name(),
                settings.events(),
                settings.audience(),
                Set.of(Section.IDENTITY, Section.MEDICAL));
    }

    @Override
    public boolean wants(Commit commit) {
        return !commit.author().equals(context.organization());
    }

    @Override
    public Future<Void> committed(Commit commit, ObjectNode provenance) {
        return isFromOwnSite(commit).compose(isOwn -> isOwn ? Future.succeededFuture() : convert(commit, provenance));
    }

    /** A host signs for all of its sites, so the commit does not show which of them has made the change. */
    private Future<Boolean> isFromOwnSite(Commit commit) {
        return commit.author().equals(context.self().value())
                ? new VersionReader(context.service().fhir(), context.service()::trace, commit.change())
                        .author()
                        .map(context.organization()::equals)
                : Future.succeededFuture(false);
    }

    private Future<Void> convert(Commit commit, ObjectNode provenance) {
        OutboundMessageBuilder builder = builder(provenance, commit.author());
        return builder.build()
                .compose(
                        messages -> queue(messages)
                                .compose(queued -> builder.omissions().isEmpty()
                                        ? Future.succeededFuture()
                                        : hold(commit, messages)),
                        // A change that breaks the conversion must not stop the feed for all other patients.
                        failure -> failure instanceof UnavailableException
                                ? Future.failedFuture(failure)
                                : hold(commit, List.of()));
    }

    @Override
    public Future<Void> unresolved(Commit commit) {
        return hold(commit, List.of());
    }

    @Override
    public Future<Void> missed() {
        return receiver.accept(held, HeldChangeHandler.gap(context.clock().instant()))
                .mapEmpty();
    }

    private Future<Void> hold(Commit commit, List<Buffer> queued) {
        List<String> controlIds = queued.stream().map(OutboundFeed::controlId).toList();
        return receiver.accept(held, new HeldChange(commit.change(), commit.author(), controlIds).encode())
                .mapEmpty();
    }

    /** Queues the messages of a held change that were not queued before, and returns why others are still missing. */
    private Future<List<UndeliveredReason>> convertAgain(HeldChange change, ObjectNode provenance) {
        OutboundMessageBuilder builder = builder(provenance, change.author());
        Set<String> queued = Set.copyOf(change.queued());
        return builder.build()
                .compose(messages -> queue(messages.stream()
                        .filter(message -> !queued.contains(controlId(message)))
                        .toList()))
                .map(done -> builder.omissions());
    }

    private OutboundMessageBuilder builder(ObjectNode provenance, String author) {
        return new OutboundMessageBuilder(
                context.service().fhir(), context.service()::trace, settings, provenance, author, context);
    }

    private Future<Void> queue(List<Buffer> messages) {
        return SequentialFutures.each(messages, message -> receiver.accept(sender, message));
    }

    private static String controlId(Buffer message) {
        return Hl7Message.read(message.getBytes(), UTF_8).controlId();
    }
}
