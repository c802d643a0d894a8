package health.countersign.member.submit;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalOutbox;
import health.countersign.store.proposal.UncommittedSignedMessageRepository;
import health.countersign.store.proposal.UncommittedSignedMessageRepository.SignedMessage;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Resends this organization's signed messages about undecided changes and batches, byte for byte. Resending is
 * necessary because Kafka can lose an acknowledged record, and a consumer can lose its state.
 *
 * <p>Normally each message is resent on its own backoff schedule, and only by the replica that owns the message's lane.
 * At startup, and after Kafka has lost the latest records of a partition, all messages are resent at once. This full
 * resend also includes recently decided proposals:
 *
 * <ul>
 *   <li>Committed proposals are resent so that members that missed them receive their content.
 *   <li>Rejected and expired proposals are resent so that the validator publishes their outcomes again.
 * </ul>
 */
public final class Retransmitter {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private static final Instant NOT_BEGUN = Instant.ofEpochMilli(Long.MAX_VALUE);

    private final LocalMember self;
    private final StoreExecutor store;
    private final EventLog log;
    private final RetransmitBackoff backoff = new RetransmitBackoff();
    private final Set<Integer> truncatedLanes = new HashSet<>();
    private final OutboxRetentionPolicy outboxRetention = new OutboxRetentionPolicy();

    private Supplier<Future<Set<TopicLane>>> lanes = () -> Future.succeededFuture(Set.of());
    private Future<Void> round = Future.succeededFuture();

    public Retransmitter(LocalMember self, StoreExecutor store, EventLog log) {
        this.self = self;
        this.store = store;
        this.log = log;
    }

    /**
     * Starts a periodic task that resends this organization's signed messages that have not reached the ledger yet.
     *
     * @param own supplies the lanes that are assigned to this replica
     */
    public void start(PeriodicTaskScheduler periodicTasks, Supplier<Future<Set<TopicLane>>> own) {
        lanes = own;
        IntStream.range(0, self.document().lanes()).forEach(truncatedLanes::add);
        periodicTasks.every(POLL_INTERVAL, this::poll);
        poll();
    }

    /** Resends all messages of a lane after Kafka has lost the latest records of the lane's partition. */
    public void onTruncated(int lane) {
        truncatedLanes.add(lane);
        poll();
    }

    private void poll() {
        if (!round.isComplete()) {
            return;
        }
        Set<Integer> resendLanes = Set.copyOf(truncatedLanes);
        truncatedLanes.clear();
        round = dropFailedProposalsOfDeletedTopic(resendLanes)
                .compose(v -> lanes.get())
                .compose(own -> store.read(session -> loadMessages(session, resendLanes))
                        .compose(messages ->
                                resend(due(messages, own, resendLanes)).map(messages)))
                .onFailure(failure -> truncatedLanes.addAll(resendLanes))
                .compose(this::removeSettled)
                .onFailure(failure -> PeriodicTaskScheduler.logFailure("resend undecided messages", failure));
    }

    /**
     * Removes old rejected and expired proposals from the outbox if the {@code proposals} topic has been deleted and
     * recreated. These proposals must not be resent. The validator no longer knows the outcomes of the proposals in the
     * deleted topic, so it would process them as new ones.
     */
    private Future<Void> dropFailedProposalsOfDeletedTopic(Set<Integer> resendLanes) {
        if (resendLanes.isEmpty()) {
            return Future.succeededFuture();
        }
        Set<TopicLane> proposals = resendLanes.stream()
                .map(lane -> new TopicLane(Topic.PROPOSALS, lane))
                .collect(Collectors.toSet());
        return store.read(session -> new ProposalOutbox(session).hasFailed())
                .compose(any -> any
                        ? log.oldestTimestamps(proposals).compose(begun -> dropFailed(proposals, begun))
                        : Future.succeededFuture());
    }

    private Future<Void> dropFailed(Set<TopicLane> proposals, Map<TopicLane, Instant> begun) {
        return store.updateDeferred(session -> proposals.forEach(
                lane -> new ProposalOutbox(session).removeFailed(lane.lane(), begun.getOrDefault(lane, NOT_BEGUN))));
    }

    private List<SignedMessage> loadMessages(SqlSession session, Set<Integer> resendLanes) {
        UncommittedSignedMessageRepository uncommittedMessages = new UncommittedSignedMessageRepository(session);
        List<SignedMessage> messages = uncommittedMessages.all(self::lane);
        if (!resendLanes.isEmpty()) {
            messages.addAll(
                    uncommittedMessages.withdrawn(self.id(), log.brokerTime().minus(Header.MAX_DEADLINE), self::lane));
        }
        return messages;
    }

    /** Returns the messages that should be resent now. If sending a message fails, the next poll returns it again. */
    private List<SignedMessage> due(List<SignedMessage> messages, Set<TopicLane> own, Set<Integer> resendLanes) {
        long now = System.nanoTime();
        backoff.track(messages, now);
        return messages.stream()
                .filter(message -> resendLanes.contains(message.lane())
                        || (!message.settled()
                                && backoff.isDue(message, now)
                                && own.contains(new TopicLane(Topic.PROPOSALS, message.lane()))))
                .toList();
    }

    /** Sends the messages one at a time, because they may be numerous and large. */
    private Future<Void> resend(List<SignedMessage> due) {
        return SequentialFutures.each(due, this::resend);
    }

    private Future<?> resend(SignedMessage message) {
        return store.read(session -> new UncommittedSignedMessageRepository(session).record(message))
                .compose(record -> record.isEmpty()
                        ? Future.succeededFuture()
                        : log.append(
                                message.topic(),
                                message.lane(),
                                key(message),
                                record.get().array()))
                .onSuccess(appended -> backoff.onSent(message, System.nanoTime()));
    }

    private String key(SignedMessage message) {
        return message.card().map(CardId::value).orElse(self.id().value());
    }

    /**
     * Removes the messages of decided changes from the outbox once they have been retained long enough. Does nothing
     * while Kafka is unavailable. Kafka may have lost records by the time it recovers, and the messages would then have
     * to be resent.
     */
    private Future<Void> removeSettled(List<SignedMessage> messages) {
        List<SignedMessage> settled =
                messages.stream().filter(SignedMessage::settled).toList();
        return settled.isEmpty()
                ? Future.succeededFuture()
                : log.available()
                        .map(v -> outboxRetention.pollExpired(settled))
                        .compose(old -> old.isEmpty() ? Future.succeededFuture() : remove(old));
    }

    private Future<Void> remove(List<SignedMessage> old) {
        return store.updateDeferred(
                session -> old.forEach(message -> new ProposalOutbox(session).remove(new ChangeId(message.id()))));
    }
}
