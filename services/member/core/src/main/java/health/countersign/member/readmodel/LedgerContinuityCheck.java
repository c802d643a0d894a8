package health.countersign.member.readmodel;

import health.countersign.ledger.Ledger;
import health.countersign.ledger.LedgerException.LedgerUnavailable;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.ledger.LaneHeadTable;
import health.countersign.store.ledger.LaneHeadTable.Head;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the ledger has every transaction that this organization has applied, before the organization applies
 * further ones. The ledger may have been rebuilt or restored since the last contact. A transaction names its
 * predecessor by hash, so it is enough to look up the latest transaction of each lane.
 *
 * <p>A rebuilt ledger has other block heights. The read model orders the changes of different lanes by height, so this
 * class shifts new heights past the stored ones (ADR 72). It runs on the organization's event loop.
 */
public final class LedgerContinuityCheck {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerContinuityCheck.class);

    private final int lanes;
    private final StoreExecutor store;
    private final Ledger ledger;
    private final Map<Integer, String> reported = new HashMap<>();
    private Optional<Future<Long>> heightOffset = Optional.empty();

    public LedgerContinuityCheck(int lanes, StoreExecutor store, Ledger ledger) {
        this.lanes = lanes;
        this.store = store;
        this.ledger = ledger;
    }

    /**
     * Returns a future that fails if the ledger is unavailable or lacks an applied transaction. A success is reused
     * until {@link #invalidate} is called. Health checks can call this method from any thread.
     */
    public Future<Void> verify() {
        return Future.future(
                result -> store.run(() -> heightOffset().<Void>mapEmpty().onComplete(result)));
    }

    /**
     * Returns the height to store for a new transaction. It equals the block height unless the ledger was rebuilt. The
     * future fails if {@link #verify} would fail.
     */
    public Future<Long> storedHeight(long blockHeight) {
        return heightOffset().map(offset -> blockHeight + offset);
    }

    /** Discards the last result. Call it after a lost connection, because another ledger may now have the address. */
    public void invalidate() {
        heightOffset = Optional.empty();
    }

    private Future<Long> heightOffset() {
        Future<Long> offset = heightOffset.filter(known -> !known.failed()).orElseGet(this::compare);
        heightOffset = Optional.of(offset);
        return offset;
    }

    private Future<Long> compare() {
        return store.read(session -> IntStream.range(0, lanes)
                        .mapToObj(new LaneHeadTable(session)::head)
                        .toList())
                .compose(heads -> Future.all(IntStream.range(0, lanes)
                        .mapToObj(lane -> heads.get(lane)
                                .filter(head -> head.seq() > 0)
                                .map(head -> heightDifference(lane, head))
                                .orElseGet(() -> Future.succeededFuture(0L)))
                        .toList()))
                .map(differences -> Math.max(0, Collections.max(differences.<Long>list())));
    }

    private Future<Long> heightDifference(int lane, Head head) {
        return ledger.heights(head.transaction()).compose(heights -> {
            if (!heights.isEmpty()) {
                return Future.succeededFuture(head.height() - heights.get(0));
            }
            if (!head.transaction().equals(reported.put(lane, head.transaction()))) {
                LOG.atError()
                        .addKeyValue("lane", lane)
                        .addKeyValue("seq", head.seq())
                        .addKeyValue("transaction", head.transaction())
                        .log("the ledger lacks a transaction that was committed; waiting for it. Unless the ledger"
                                + " node is catching up, run 'countersign consortium rebuild-ledger'");
            }
            return Future.failedFuture(
                    new LedgerUnavailable("the ledger lacks a committed transaction of lane " + lane, null));
        });
    }
}
