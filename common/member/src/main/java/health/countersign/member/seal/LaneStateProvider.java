package health.countersign.member.seal;

import health.countersign.domain.Batch;
import health.countersign.domain.LaneState;
import health.countersign.domain.Proposal;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.UnsignedTransaction;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Provides the state of each lane as this organization has applied it. The state is used to validate both unsigned
 * batches and transactions from the ledger.
 */
public final class LaneStateProvider {
    private final StoreExecutor store;
    private final List<LaneStateCache> lanes;

    public LaneStateProvider(StoreExecutor store, int lanes) {
        this.store = store;
        this.lanes = IntStream.range(0, lanes).mapToObj(LaneStateCache::new).toList();
    }

    /**
     * Runs a function on the lane state that this process knows. Another replica may know a later state.
     *
     * @param action receives a session that shows a recent state of the lane
     */
    public <T> Future<T> withState(int lane, BiFunction<SqlSession, LaneState, T> action) {
        LaneStateCache applied = lanes.get(lane);
        return applied.isLoaded()
                ? store.readCommitted(
                        session -> applied.withState(session, false, state -> action.apply(session, state)))
                : withLatestState(lane, action);
    }

    /** Runs a function on the latest lane state in the store. */
    public <T> Future<T> withLatestState(int lane, BiFunction<SqlSession, LaneState, T> action) {
        return store.read(session -> lanes.get(lane).withState(session, true, state -> action.apply(session, state)));
    }

    /**
     * Records that a draft (an unsigned ledger transaction) is valid for its lane's current state. Call this within
     * {@link #withState} or {@link #withLatestState}.
     */
    void markValid(UnsignedTransaction draft) {
        lanes.get(draft.batch().lane()).markValid(draft);
    }

    /**
     * Returns the batch of a committed transaction if the batch need not be validated again. That is the case if this
     * organization validated it before sealing, and the lane's state has not changed since. Otherwise returns empty.
     */
    public Optional<Batch> validatedBatch(int lane, Transaction tx) {
        return lanes.get(lane).validatedBatch(tx);
    }

    /**
     * Records that a lane has durably advanced from one transaction to the next.
     *
     * @param validChanges the valid changes of the new transaction
     */
    public void advance(int lane, String from, String to, Collection<Proposal> validChanges, long version) {
        lanes.get(lane).advance(new LaneStateCache.Step(from, to, validChanges, version));
    }
}
