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
 * Provides the state of each lane, based on the ledger transactions that this organization has processed so far.
 * Proposed batches and newly committed transactions are validated against this state.
 */
public final class LaneStateProvider {
    private final StoreExecutor store;
    private final List<LaneStateCache> lanes;

    public LaneStateProvider(StoreExecutor store, int lanes) {
        this.store = store;
        this.lanes = IntStream.range(0, lanes).mapToObj(LaneStateCache::new).toList();
    }

    /**
     * Runs a function on this process's cached state of a lane. The cache can lag behind the writes of another replica.
     *
     * @param action receives a database session and the cached state
     */
    public <T> Future<T> withState(int lane, BiFunction<SqlSession, LaneState, T> action) {
        LaneStateCache applied = lanes.get(lane);
        return applied.isLoaded()
                ? store.read(session -> applied.withState(session, false, state -> action.apply(session, state)))
                : withLatestState(lane, action);
    }

    /** Runs a function on the latest lane state in the store. */
    public <T> Future<T> withLatestState(int lane, BiFunction<SqlSession, LaneState, T> action) {
        return store.read(session -> lanes.get(lane).withState(session, true, state -> action.apply(session, state)));
    }

    /**
     * Records that an unsigned ledger transaction is valid for its lane's current state. Call this within {@link
     * #withState} or {@link #withLatestState}.
     */
    void markValid(UnsignedTransaction draft) {
        lanes.get(draft.batch().lane()).markValid(draft);
    }

    /**
     * Returns a committed transaction's batch from the cache, so that the caller can skip validating it. A batch is
     * cached when this organization validates it before sealing. Returns empty if the batch is not cached, or if the
     * lane's state has changed since that validation.
     */
    public Optional<Batch> validatedBatch(int lane, Transaction tx) {
        return lanes.get(lane).validatedBatch(tx);
    }

    /**
     * Updates a lane's cached state after the lane's next transaction has been durably stored.
     *
     * @param validChanges the valid changes of the new transaction
     */
    public void advance(int lane, String from, String to, Collection<Proposal> validChanges, long version) {
        lanes.get(lane).advance(new LaneStateCache.Step(from, to, validChanges, version));
    }
}
