package health.countersign.member.readmodel;

import health.countersign.domain.Batch;
import health.countersign.domain.BatchValidator;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.LaneState;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.domain.MalformedException;
import health.countersign.domain.MutableLaneState;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.ledger.LaneSpendingCondition;
import health.countersign.ledger.LedgerViolation;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.TransactionVerificationResult;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.seal.LaneStateProvider;
import health.countersign.platform.tracing.Span;
import health.countersign.platform.tracing.SpanAttribute;
import health.countersign.platform.tracing.SpanType;
import health.countersign.platform.tracing.Tracer;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChange;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.CommittedChangeTable.StoredViolation;
import health.countersign.store.ledger.EpochTable;
import health.countersign.store.ledger.LaneHeadTable;
import health.countersign.store.ledger.LaneHeadTable.Head;
import health.countersign.store.ledger.LegacyEpochRepair;
import health.countersign.store.ledger.SignedTransactionTable;
import health.countersign.store.proposal.DeferredBatchDraftTable;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies one lane's ledger transactions to the local database, one at a time. Valid changes update the cards, and
 * invalid changes are reported as errors.
 */
public record LedgerTransactionApplier(
        LocalMember self,
        StoreExecutor store,
        LaneStateProvider lanes,
        ChangeUpdateNotifier waiters,
        EpochListener epochs,
        Tracer tracer,
        InstantSource clock,
        int lane) {
    private static final int WHOLE_TRANSACTION = -1;
    private static final Logger LOG = LoggerFactory.getLogger(LedgerTransactionApplier.class);

    /**
     * The result of verifying a ledger transaction.
     *
     * @param from the lane's latest transaction at the time of verification
     * @param before the version of the consortium document before the verified transaction
     * @param after the version of that document afterwards; it differs if the transaction amends the document
     */
    private record VerifiedTransaction(Head from, TransactionVerificationResult verdict, long before, long after) {}

    /**
     * Verifies the lane's next ledger transaction and applies it to the local database. The future succeeds when the
     * result is durable.
     *
     * @return true if later batches may have been waiting for this transaction, in which case the caller should now try
     *     again to seal them
     */
    public Future<Boolean> apply(Transaction tx, long height) {
        return tx.parent().isEmpty() ? verifyGenesis(tx).map(true) : advance(tx, height);
    }

    private Future<Boolean> advance(Transaction tx, long height) {
        Instant start = tracer.now();
        return lanes.withState(lane, (session, state) -> verify(session, state, tx))
                .compose(verified -> advance(tx, height, verified, start))
                .onSuccess(drafts -> Batch.amendmentIn(tx.metadata()).ifPresent(amendment -> epochs.onEntered(lane)));
    }

    /**
     * Applies a transaction, and wakes the requests that are waiting for the transaction's changes to be committed.
     *
     * @param verified the verification result; empty if the transaction has already been applied
     * @param start the time at which the verification began
     */
    private Future<Boolean> advance(
            Transaction tx, long height, Optional<VerifiedTransaction> verified, Instant start) {
        if (verified.isEmpty()) {
            return store.compute(() -> changes(tx)).onSuccess(this::wakeWaiters).map(true);
        }
        TransactionVerificationResult verdict = verified.get().verdict();
        return store.write(session -> apply(session, verified.get(), tx, height)
                        ? Optional.of(new DeferredBatchDraftTable(session).hasDrafts(lane))
                        : Optional.<Boolean>empty())
                .compose(applied -> applied.map(drafts -> {
                            lanes.advance(
                                    lane,
                                    verified.get().from().transaction(),
                                    tx.id(),
                                    validChanges(verdict),
                                    verified.get().after());
                            wakeWaiters(verdict.changes().stream()
                                    .map(BatchValidator.ChangeVerdict::change)
                                    .toList());
                            verdict.changes().forEach(change -> trace(change, tx, start));
                            return Future.succeededFuture(drafts);
                        })
                        .orElseGet(() -> lanes.withLatestState(lane, (session, state) -> verify(session, state, tx))
                                .compose(reverified -> advance(tx, height, reverified, start))));
    }

    private void trace(BatchValidator.ChangeVerdict change, Transaction tx, Instant start) {
        Span span =
                tracer.start(SpanType.APPLY, change.change().id()).since(start).set(SpanAttribute.TRANSACTION, tx.id());
        (change.isValid() ? span : span.fail("invalid-change")).end();
    }

    private static List<Proposal> validChanges(TransactionVerificationResult verdict) {
        return verdict.changes().stream()
                .filter(BatchValidator.ChangeVerdict::isValid)
                .map(change -> change.change().proposal())
                .toList();
    }

    /** Verifies that the lane's genesis transaction is the one that the founders signed. */
    private Future<Void> verifyGenesis(Transaction genesis) {
        return store.compute(() -> self.verifier().verifyGenesis(genesis, lane))
                .compose(verdict -> verdict.isValid()
                        ? Future.succeededFuture()
                        : Future.failedFuture(new IllegalStateException(
                                ("the first ledger transaction of lane %d is not the one that the"
                                                + " consortium's founders signed: %s")
                                        .formatted(lane, verdict.violation()))));
    }

    private Optional<VerifiedTransaction> verify(SqlSession session, LaneState state, Transaction tx) {
        // Skip the transaction if another replica that shares the database has already applied it.
        boolean isNext = tx.parent().orElseThrow().transactionId().equals(state.head());
        if (!isNext && new CommittedChangeTable(session).isApplied(tx.id())) {
            self.loadEpochs(session);
            return Optional.empty();
        }
        Head head = new Head(state.head(), state.seq(), 0);
        long before = self.epochContextAt(session, state.version()).version();
        MutableLaneState next = new MutableLaneState(state);
        TransactionVerificationResult verdict = lanes.validatedBatch(lane, tx)
                .map(batch -> self.verifier().verify(tx, next, batch))
                .orElseGet(() -> self.verifier().verify(tx, next));
        return Optional.of(new VerifiedTransaction(head, verdict, before, next.version()));
    }

    /** Applies a verified transaction. Returns false if another replica applied it first. */
    private boolean apply(SqlSession session, VerifiedTransaction verified, Transaction tx, long height) {
        TransactionVerificationResult verdict = verified.verdict();
        LedgerTransactionPosition position = new LedgerTransactionPosition(lane, verdict.seq(), tx.id(), height);
        if (!new LaneHeadTable(session).advance(lane, verified.from(), new Head(tx.id(), verdict.seq(), height))) {
            return false;
        }
        new CommittedChangeTable(session).addTransaction(position, sealedBy(tx, verified.before()));
        new SignedTransactionTable(session).add(tx.id(), tx.bytes());
        if (verified.after() > verified.before()) {
            new EpochTable(session)
                    .enter(position, Batch.amendmentIn(tx.metadata()).orElseThrow());
            epochs.onEntering(session, lane);
        }
        verdict.violation().ifPresent(violation -> report(session, position, WHOLE_TRANSACTION, violation));
        List<BatchValidator.ChangeVerdict> changes = verdict.changes();
        for (int index = 0; index < changes.size(); index++) {
            BatchValidator.ChangeVerdict change = changes.get(index);
            if (change.isValid()) {
                new ChangeApplier(self, session)
                        .apply(new CommittedChange(change.change(), position, index), clock.instant());
            } else {
                report(session, position, index, change);
            }
        }
        return true;
    }

    private Set<OrganizationId> sealedBy(Transaction tx, long version) {
        LaneSpendingCondition condition =
                self.epochs().at(version).transactions().lock();
        return tx.fulfillments().get(0).signatures().stream()
                .map(signature -> condition.owner(LaneSpendingCondition.Branch.SEAL, signature.publicKey()))
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    private void report(
            SqlSession session, LedgerTransactionPosition position, int index, BatchValidator.ChangeVerdict change) {
        LedgerViolation violation =
                TransactionVerificationResult.violation(change).orElseThrow();
        log(position, violation);
        CardId card = change.change().header().card();
        ChangeId id = change.change().id();
        new CommittedChangeTable(session)
                .addViolation(
                        new StoredViolation(position, index, Optional.of(id), violation.code()), Optional.of(card));
    }

    private void report(SqlSession session, LedgerTransactionPosition position, int index, LedgerViolation violation) {
        log(position, violation);
        new LegacyEpochRepair(session).confirm(position);
        new CommittedChangeTable(session)
                .addViolation(
                        new StoredViolation(position, index, Optional.empty(), violation.code()), Optional.empty());
    }

    private static void log(LedgerTransactionPosition position, LedgerViolation violation) {
        LOG.atError()
                .addKeyValue("lane", position.lane())
                .addKeyValue("seq", position.seq())
                .addKeyValue("transaction", position.transaction())
                .addKeyValue("reason", violation.code())
                .log("a committed transaction failed verification");
    }

    private void wakeWaiters(List<EndorsedChange> changes) {
        for (EndorsedChange change : changes) {
            waiters.signal(change.header().card());
            waiters.signalDecided(change.id());
        }
    }

    /**
     * Returns a transaction's changes without verifying them. This is used when another replica has already applied the
     * transaction, and this replica only has to wake the requests that are waiting for those changes.
     */
    private static List<EndorsedChange> changes(Transaction tx) {
        try {
            return Batch.of(tx.metadata()).changes();
        } catch (MalformedException | IllegalArgumentException notABatch) {
            return List.of();
        }
    }
}
