package health.countersign.gateway.delivery;

import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageProposals;
import health.countersign.gateway.journal.MessageProposals.Phase;
import health.countersign.gateway.journal.MessageState;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tracks the changes that one delivery attempt proposes, so that they can be withdrawn. Confined to one event loop. */
final class ProposalTracker {
    /** The time for which the service may continue to process a write after the connection is lost. */
    static final Duration PROCESSING_TIME = Duration.ofSeconds(30);

    private static final Pattern PROPOSAL_LOCATION = Pattern.compile("/v1/proposals/([0-9a-f]{64})");

    private final Journal journal;
    private final JournalEntry message;
    private final Optional<MessageProposals> stored;
    private final MessageProposals before;
    private final InstantSource clock;
    private final BooleanSupplier userWaiting;
    private final List<String> undecided = new ArrayList<>();
    private Future<Void> announced;
    private boolean inconclusive;
    private long busyUntil;

    /**
     * Creates the tracker.
     *
     * @param stored the journal's record from earlier attempts
     * @param userWaiting returns whether a user's request is waiting for this attempt to end
     */
    ProposalTracker(
            Journal journal,
            JournalEntry message,
            Optional<MessageProposals> stored,
            InstantSource clock,
            BooleanSupplier userWaiting) {
        this.journal = journal;
        this.message = message;
        this.stored = stored;
        this.before = stored.orElseGet(MessageProposals::none);
        this.clock = clock;
        this.userWaiting = userWaiting;
        this.busyUntil = busyUntil(before, clock);
    }

    /** Returns {@link MessageProposals#busyUntil}. An attempt that never ended counts as a response lost just now. */
    static long busyUntil(MessageProposals proposals, InstantSource clock) {
        return proposals.busyUntil() == MessageProposals.SENDING
                ? clock.millis() + PROCESSING_TIME.toMillis()
                : proposals.busyUntil();
    }

    String reference() {
        return before.reference();
    }

    /**
     * Returns the id for the message's Bundles. The service treats identical Bundles as one request, so without an id a
     * message could join the change of another message, or a withdrawn one. Returns empty if an older release has sent
     * the Bundles, because they must stay identical to join that release's changes.
     */
    Optional<String> bundleId() {
        return before.legacy() ? Optional.empty() : Optional.of(reference());
    }

    boolean isUserWaiting() {
        return userWaiting.getAsBoolean();
    }

    /** Sends a write, after recording on disk that the message may have a proposal. */
    Future<MemberServiceConnection.Reply> track(Supplier<Future<MemberServiceConnection.Reply>> write) {
        if (announced == null) {
            announced = journal.saveProposals(
                    message, Optional.of(before.withPhase(Phase.OPEN).withBusyUntil(MessageProposals.SENDING)));
        }
        return announced.compose(saved -> write.get().andThen(sent -> {
            if (sent.succeeded()) {
                collectChanges(sent.result());
            } else {
                inconclusive = true;
                busyUntil = clock.millis() + PROCESSING_TIME.toMillis();
            }
        }));
    }

    private void collectChanges(MemberServiceConnection.Reply reply) {
        Stream.concat(
                        Stream.of(reply.contentLocation()),
                        reply.body()
                                .path("entry")
                                .valueStream()
                                .map(entry -> entry.at("/response/location").asText()))
                .flatMap(location -> PROPOSAL_LOCATION.matcher(location).results())
                .forEach(location -> undecided.add(location.group(1)));
        inconclusive |= !undecided.isEmpty()
                || reply.status() >= 500
                || reply.body()
                        .path("entry")
                        .valueStream()
                        .anyMatch(entry -> entry.at("/response/status").asText().startsWith("5"));
    }

    /** Returns the record to store after an attempt that has a result, or empty if nothing is left to withdraw. */
    Optional<MessageProposals> afterResult(MessageState state) {
        if (state == MessageState.DELIVERED) {
            return stored.filter(MessageProposals::tooLateUnreported).map(late -> late.withPhase(Phase.DECIDED));
        }
        boolean earlierDecided = before.phase() == Phase.DECIDED || before.lacksChangeIds();
        return earlierDecided && !inconclusive ? Optional.empty() : afterFailure();
    }

    /** Returns the record to store after an attempt that failed without a result. */
    Optional<MessageProposals> afterFailure() {
        return announced == null
                ? stored.map(unchanged -> unchanged.withBusyUntil(busyUntil))
                : Optional.of(
                        before.withPhase(Phase.OPEN).withChanges(undecided).withBusyUntil(busyUntil));
    }
}
