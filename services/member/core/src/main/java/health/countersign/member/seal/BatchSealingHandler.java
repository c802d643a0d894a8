package health.countersign.member.seal;

import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.domain.Amendment;
import health.countersign.domain.BatchDraftId;
import health.countersign.domain.BatchSealRefusal;
import health.countersign.domain.BatchSealRefusal.Violation;
import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.Event;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.BatchObjected;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.LaneState;
import health.countersign.domain.MalformedException;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Seal;
import health.countersign.ledger.EpochTransactionRules;
import health.countersign.ledger.UnsignedTransaction;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.SignerUnavailableException;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.RecordBatch;
import health.countersign.platform.log.Topic;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.LaneHeadTable;
import health.countersign.store.proposal.DeferredBatchDraftTable;
import health.countersign.store.proposal.UncommittedSignedMessageRepository;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates the drafts (unsigned ledger transactions) that the validator publishes. If a draft is a valid next
 * transaction for its lane, this organization seals (signs) it. Otherwise it publishes a signed objection.
 */
public final class BatchSealingHandler {
    private static final long SIGNER_RETRY_MILLIS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(BatchSealingHandler.class);

    private final LocalMember self;
    private final StoreExecutor store;
    private final LaneStateProvider lanes;
    private final EventLog log;
    private final Map<Integer, BatchDrafted> epochDrafts = new ConcurrentHashMap<>();
    private final Set<Integer> awaitingSigner = ConcurrentHashMap.newKeySet();
    private final LedgerLatencyTracker ledgerLatency = new LedgerLatencyTracker(System::nanoTime);

    public BatchSealingHandler(LocalMember self, StoreExecutor store, LaneStateProvider lanes, EventLog log) {
        this.self = self;
        this.store = store;
        this.lanes = lanes;
        this.log = log;
    }

    /**
     * Validates the drafts (unsigned ledger transactions) from one Kafka poll. A draft can arrive before this
     * organization has applied the lane's preceding transactions. Such a draft is stored, and validated once they have
     * been applied.
     */
    public Future<Void> handle(RecordBatch poll) {
        List<BatchDrafted> drafts = new ArrayList<>();
        for (Event event : poll.events().toList()) {
            if (event instanceof BatchDrafted && !wasEverSealer()) {
                ledgerLatency.onSealed(poll.lane());
            } else if (event instanceof BatchDrafted drafted && drafted.batch().lane() == poll.lane()) {
                drafts.add(drafted);
            }
        }
        return SequentialFutures.each(drafts, this::respondOrDefer);
    }

    private Future<Void> respondOrDefer(BatchDrafted drafted) {
        int lane = drafted.batch().lane();
        return lanes.withState(lane, (session, state) -> respond(session, drafted, state))
                .compose(response -> response.map(this::send)
                        .orElseGet(() -> store.update(session -> defer(session, drafted))
                                .compose(stored -> onLaneAdvanced(lane))));
    }

    /**
     * Returns whether this organization was a batch signer in any version of the consortium document. If not, it can
     * ignore all unsigned batches.
     */
    private boolean wasEverSealer() {
        return LongStream.rangeClosed(1, self.epoch().version())
                .anyMatch(version -> self.epochs().at(version).transactions().isSealer(self.id()));
    }

    /** Records that a lane's next batch has been committed on the ledger. */
    public void onCommitted(int lane) {
        ledgerLatency.onCommitted(lane);
        epochDrafts.remove(lane);
    }

    /**
     * Returns the unsigned ledger transaction that would start a new epoch in the lane, if this replica has seen a
     * valid one.
     */
    public Optional<BatchDrafted> epochDraft(int lane) {
        return Optional.ofNullable(epochDrafts.get(lane));
    }

    /** Returns the ledger's recent average latency per batch, in nanoseconds. */
    public long ledgerNanos() {
        return ledgerLatency.averageNanos();
    }

    /**
     * Resumes work on the drafts (unsigned ledger transactions) that arrived before this organization had applied their
     * predecessors. Validates the stored drafts that are now next in the lane.
     */
    public Future<Void> onLaneAdvanced(int lane) {
        return store.read(session -> {
                    long next = new LaneHeadTable(session).state(lane).seq() + 1;
                    return new DeferredBatchDraftTable(session).at(lane, next);
                })
                .compose(drafts -> SequentialFutures.each(
                                drafts,
                                drafted -> lanes.withLatestState(
                                                lane, (session, state) -> respond(session, drafted, state))
                                        .compose(response ->
                                                response.map(this::send).orElseGet(Future::succeededFuture)))
                        .compose(v -> drafts.isEmpty() ? Future.succeededFuture() : removeDeferred(lane, drafts)))
                .recover(failure -> failure instanceof SignerUnavailableException
                        ? retryLater(lane)
                        : Future.failedFuture(failure));
    }

    /** Retries in the background, so that the lane still applies the batches that other members seal. */
    private Future<Void> retryLater(int lane) {
        if (awaitingSigner.add(lane)) {
            store.delay(SIGNER_RETRY_MILLIS).onSuccess(v -> {
                awaitingSigner.remove(lane);
                onLaneAdvanced(lane).onFailure(failure -> retryLater(lane));
            });
        }
        return Future.succeededFuture();
    }

    private Future<Void> removeDeferred(int lane, List<BatchDrafted> drafts) {
        long seq = drafts.get(0).batch().seq();
        return store.update(session -> new DeferredBatchDraftTable(session).removeUpTo(lane, seq));
    }

    private void defer(SqlSession session, BatchDrafted drafted) {
        if (drafted.batch().seq()
                > new LaneHeadTable(session).state(drafted.batch().lane()).seq()) {
            new DeferredBatchDraftTable(session).add(drafted);
        }
    }

    /**
     * Returns this organization's seal for a valid draft (an unsigned ledger transaction), or its signed objection to
     * an invalid one. Returns empty if the draft is not the lane's next transaction, or this organization cannot seal
     * it.
     */
    private Optional<Event> respond(SqlSession session, BatchDrafted drafted, LaneState state) {
        if (drafted.batch().seq() != state.seq() + 1) {
            return Optional.empty();
        }
        EpochTransactionRules epochContext = self.epochContextAt(session, state.version());
        Optional<OnlinePrivateKeys> own = self.keys(epochContext.epoch())
                .filter(keys -> epochContext.transactions().isSealer(self.id()));
        UnsignedTransaction draft;
        try {
            draft = epochContext.transactions().read(self.consortium(), state.lane(), drafted.transaction());
        } catch (MalformedException e) {
            return own.map(keys -> objection(keys, drafted.batch(), batchViolation(BatchValidityCondition.LOCK)));
        }
        Optional<Amendment> amendment = draft.batch().amendment();
        if (amendment.isPresent()
                && state.lane() > 0
                && self.epochs().amendmentAfter(state.version()).isEmpty()) {
            // Do not seal yet. This unsigned transaction would start a new epoch on its lane. Lane 0 must start each
            // epoch first, and this organization has not yet seen that happen.
            return Optional.empty();
        }
        List<Violation> violations = violations(drafted, draft, epochContext, state);
        if (!violations.isEmpty()) {
            return own.map(keys -> objection(keys, drafted.batch(), violations));
        }
        lanes.markValid(draft);
        amendment.ifPresent(next -> epochDrafts.put(state.lane(), drafted));
        return own.map(keys -> new BatchSealed(
                new Seal(draft.position(), self.id(), keys.seal().sign(draft.message()))));
    }

    private List<Violation> violations(
            BatchDrafted drafted, UnsignedTransaction draft, EpochTransactionRules epochContext, LaneState state) {
        if (!draft.position().equals(drafted.batch())) {
            return batchViolation(BatchValidityCondition.SEQUENCE);
        }
        boolean admitted = draft.batch().amendment().stream()
                .allMatch(next -> self.epochs().admits(state, next)
                        && ProtocolFeature.supportedNames().containsAll(next.features()));
        return admitted
                ? epochContext.validator().violations(draft.batch(), state)
                : batchViolation(BatchValidityCondition.AMENDMENT);
    }

    private static List<Violation> batchViolation(BatchValidityCondition broken) {
        return List.of(new Violation(Optional.empty(), broken));
    }

    private Event objection(OnlinePrivateKeys keys, BatchDraftId position, List<Violation> violations) {
        LOG.atWarn()
                .addKeyValue("lane", position.lane())
                .addKeyValue("seq", position.seq())
                .addKeyValue("condition", violations.get(0).condition().wire())
                .log("did not seal an invalid batch; publishing a signed objection instead");
        byte[] bytes = BatchSealRefusal.signedBytes(position, self.id(), violations);
        return new BatchObjected(new BatchSealRefusal(position, self.id(), violations, self.sign(keys, bytes)));
    }

    private Future<Void> send(Event response) {
        int lane;
        if (response instanceof BatchSealed sealed) {
            lane = sealed.seal().batch().lane();
            ledgerLatency.onSealed(lane);
        } else {
            lane = ((BatchObjected) response).objection().batch().lane();
        }
        Future<Void> stored = store.updateDeferred(
                session -> new UncommittedSignedMessageRepository(session).putBatchEvent(response));
        return log.append(Topic.SEALS, lane, self.id().value(), List.of(response))
                .compose(appended -> stored);
    }
}
