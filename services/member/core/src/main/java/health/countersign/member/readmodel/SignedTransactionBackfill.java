package health.countersign.member.readmodel;

import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.ledger.Ledger;
import health.countersign.ledger.LedgerException.LedgerUnavailable;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.store.ledger.SignedTransactionTable;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Completes this organization's copy of the ledger. It fetches the lanes' genesis transactions, and the transactions
 * that a release before 0.4.0 applied without storing them. The task is repeated, because the ledger can be
 * unavailable.
 */
public final class SignedTransactionBackfill {
    private static final String TASK = "complete the local copy of the ledger";
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final int PAGE_SIZE = 64;

    private final List<String> lanes;
    private final StoreExecutor store;
    private final Ledger ledger;
    private Future<Void> running = Future.succeededFuture();

    /** Creates the task for the lanes that start with the given genesis transactions. */
    public SignedTransactionBackfill(List<String> lanes, StoreExecutor store, Ledger ledger) {
        this.lanes = List.copyOf(lanes);
        this.store = store;
        this.ledger = ledger;
    }

    /** Runs the task now and then periodically. */
    public void start(PeriodicTaskScheduler periodicTasks) {
        run(); // If this run fails, the next one reports the failure.
        periodicTasks.every(INTERVAL, TASK, this::run);
    }

    /** Fetches all missing transactions, unless a run is already in progress. */
    Future<Void> run() {
        if (running.isComplete()) {
            running = SequentialFutures.each(
                    IntStream.range(0, lanes.size()).boxed().toList(),
                    lane -> SequentialFutures.repeat(() -> completeNextPage(lane)));
        }
        return running;
    }

    /** Completes the next page of a lane, and returns whether another page may follow. */
    private Future<Boolean> completeNextPage(int lane) {
        return store.read(session -> nextPage(new SignedTransactionTable(session), lane))
                .compose(page -> page.isEmpty() ? Future.succeededFuture(false) : completePage(lane, page));
    }

    private List<LedgerTransactionPosition> nextPage(SignedTransactionTable table, int lane) {
        return table.positions(lane, lanes.get(lane), table.completeBefore(lane), PAGE_SIZE);
    }

    private Future<Boolean> completePage(int lane, List<LedgerTransactionPosition> page) {
        long next = page.get(page.size() - 1).seq() + 1;
        return store.read(session -> new SignedTransactionTable(session)
                        .missing(page.stream()
                                .map(LedgerTransactionPosition::transaction)
                                .toList()))
                .compose(missing -> SequentialFutures.each(missing, this::fetch))
                .compose(v ->
                        store.update(session -> new SignedTransactionTable(session).markCompleteBefore(lane, next)))
                .map(page.size() == PAGE_SIZE);
    }

    private Future<Void> fetch(String id) {
        return ledger.find(id)
                .map(found -> found.orElseThrow(
                        () -> new LedgerUnavailable("the ledger node does not have transaction " + id, null)))
                .compose(tx -> store.update(session -> new SignedTransactionTable(session).add(id, tx.bytes())));
    }
}
