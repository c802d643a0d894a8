package health.countersign.member.seal;

import health.countersign.domain.Batch;
import health.countersign.domain.BoundedMap;
import health.countersign.domain.CardId;
import health.countersign.domain.CardSequenceNumber;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeOrigin;
import health.countersign.domain.LaneState;
import health.countersign.domain.MutableLaneState;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.UnsignedTransaction;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.EpochTable;
import health.countersign.store.ledger.LaneHeadTable;
import health.countersign.store.ledger.LaneHeadTable.Head;
import health.countersign.store.proposal.TouchVersionTable;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Caches the ledger state of one lane. The state is loaded from the database, and then updated in memory as this
 * process applies ledger transactions.
 *
 * <p>On each use, the cache looks up the lane's latest transaction in the database. If the cache does not contain that
 * transaction, another replica has advanced the lane, and the cache is reloaded. Otherwise the cache can normally be
 * reused, even if it is ahead of a database session that lags behind.
 */
final class LaneStateCache {
    /**
     * The maximum number of changes that the cache accumulates in memory before it is reloaded from the database. The
     * limit can be exceeded temporarily, because the reload waits until all accumulated changes are visible in the
     * database.
     */
    private static final int MAX_CHANGES = 2_000;

    private static final int CACHE_SIZE = 10_000;

    /**
     * One ledger transaction to apply to the cached lane state.
     *
     * @param from the id of the lane's previous transaction
     * @param to the id of this transaction
     * @param validChanges the valid changes in this transaction
     * @param version the consortium version in force after this transaction
     */
    record Step(String from, String to, Collection<Proposal> validChanges, long version) {}

    private final int lane;
    /**
     * The ledger transactions that have not been applied to the cache yet. The queue is concurrent, so that event loops
     * can add to it without waiting for this cache's lock.
     */
    private final Queue<Step> steps = new ConcurrentLinkedQueue<>();

    private final Set<String> heads = new HashSet<>();
    private int changes;
    private Optional<UnsignedTransaction> validDraft = Optional.empty();
    private StoredState storedState;
    private volatile MutableLaneState applied;

    LaneStateCache(int lane) {
        this.lane = lane;
    }

    boolean isLoaded() {
        return applied != null;
    }

    /**
     * Runs a function on the current state of the lane.
     *
     * @param complete true to reload the cache unless it matches the session's snapshot; false to also accept a cache
     *     that is ahead of the snapshot
     */
    synchronized <T> T withState(SqlSession session, boolean complete, Function<LaneState, T> action) {
        for (Step step = steps.poll(); step != null; step = steps.poll()) {
            apply(step);
        }
        Head head = new LaneHeadTable(session).head(lane).orElseThrow();
        boolean latest = isLoaded() && head.transaction().equals(applied.head());
        boolean reusable = latest ? changes <= MAX_CHANGES : !complete && heads.contains(head.transaction());
        if (!reusable) {
            heads.clear();
            heads.add(head.transaction());
            changes = 0;
            storedState = new StoredState(lane, head, new EpochTable(session).version(lane));
            applied = new MutableLaneState(storedState);
        }
        return storedState.withSession(session, () -> action.apply(applied));
    }

    /** Records that a draft (an unsigned ledger transaction) is valid for the current state of the lane. */
    synchronized void markValid(UnsignedTransaction draft) {
        validDraft = Optional.of(draft);
    }

    /**
     * Returns a committed transaction's batch from the cache, so that the caller can skip validating it again. The
     * batch is available only if this organization validated it before sealing it and the lane has not advanced since.
     */
    synchronized Optional<Batch> validatedBatch(Transaction tx) {
        return validDraft
                .filter(draft ->
                        draft.batch().parent().equals(applied.head()) && Arrays.equals(draft.message(), tx.message(0)))
                .map(UnsignedTransaction::batch);
    }

    /** Records that the lane has advanced by one transaction. The transaction must already be stored durably. */
    void advance(Step step) {
        steps.add(step);
    }

    /**
     * Applies one ledger transaction to the cache. Does nothing if a reload from the database has already brought the
     * transaction into the cache.
     */
    private void apply(Step step) {
        if (isLoaded() && applied.head().equals(step.from())) {
            heads.add(step.to());
            step.validChanges().forEach(applied::apply);
            applied.enter(step.version());
            applied.advance(step.to());
            changes += step.validChanges().size();
        }
    }

    /**
     * The lane's state at the time it was loaded from the database. Lookups are cached. Changes that were committed
     * after the load are not included, because the enclosing class holds them in memory.
     */
    private static final class StoredState implements LaneState {
        private record Key(CardId card, TouchKey touch) {}

        private final int lane;
        private final Head head;
        private final long version;
        private final Map<ChangeId, Boolean> committed = BoundedMap.lru(CACHE_SIZE);
        private final Map<Key, Optional<ChangeId>> current = BoundedMap.lru(CACHE_SIZE);
        private final Map<CardId, Optional<Parties>> parties = BoundedMap.lru(CACHE_SIZE);
        private final Map<CardId, CardSequenceNumber> numbers = BoundedMap.lru(CACHE_SIZE);
        private LaneState stored;
        private CommittedChangeTable changes;
        private TouchVersionTable versions;

        StoredState(int lane, Head head, long version) {
            this.version = version;
            this.lane = lane;
            this.head = head;
        }

        <T> T withSession(SqlSession session, Supplier<T> action) {
            stored = new LaneHeadTable(session).state(lane);
            changes = new CommittedChangeTable(session);
            versions = new TouchVersionTable(session);
            try {
                return action.get();
            } finally {
                stored = null;
                changes = null;
                versions = null;
            }
        }

        @Override
        public int lane() {
            return lane;
        }

        @Override
        public String head() {
            return head.transaction();
        }

        @Override
        public long seq() {
            return head.seq();
        }

        @Override
        public long version() {
            return version;
        }

        @Override
        public CardSequenceNumber next(CardId card) {
            return numbers.computeIfAbsent(card, ignored -> changes.nextSequenceNumber(card, head.seq()));
        }

        @Override
        public boolean committed(ChangeId change) {
            return committed.computeIfAbsent(change, stored::committed);
        }

        @Override
        public Optional<ChangeOrigin> origin(ChangeId change) {
            return stored.origin(change);
        }

        @Override
        public Optional<ChangeId> current(CardId card, TouchKey key) {
            return current.computeIfAbsent(new Key(card, key), ignored -> stored.current(card, key));
        }

        @Override
        public void prefetch(CardId card, List<Touch> touches) {
            List<TouchKey> unread = touches.stream()
                    .map(Touch::key)
                    .filter(key -> !current.containsKey(new Key(card, key)))
                    .toList();
            Map<TouchKey, ChangeId> found = versions.current(card, unread);
            unread.forEach(key -> current.put(new Key(card, key), Optional.ofNullable(found.get(key))));
        }

        @Override
        public Optional<Parties> parties(CardId card) {
            return parties.computeIfAbsent(card, stored::parties);
        }
    }
}
