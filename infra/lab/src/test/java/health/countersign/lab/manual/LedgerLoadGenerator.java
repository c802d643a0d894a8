package health.countersign.lab.manual;

import static health.countersign.processes.Eventually.until;

import health.countersign.ledger.Ledger;
import health.countersign.ledger.SingleKeyTransactionFactory;
import health.countersign.ledger.Transaction;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Continuously extends several chains of transactions. Like the validator service on a lane, it posts each transaction
 * again until the ledger has committed it, and then posts the next one.
 */
final class LedgerLoadGenerator {
    private static final int CHAINS = 3;
    private static final long POLL_MILLIS = 500;

    private final SingleKeyTransactionFactory factory = new SingleKeyTransactionFactory();
    private final List<Transaction> committed = new CopyOnWriteArrayList<>();
    private final Vertx vertx;
    private final Ledger ledger;
    private final AtomicInteger runningChains = new AtomicInteger(CHAINS);
    private volatile boolean stopping;

    /** Starts the load. */
    LedgerLoadGenerator(Vertx vertx, Ledger ledger) {
        this.vertx = vertx;
        this.ledger = ledger;
        IntStream.range(0, CHAINS).forEach(chain -> extend(factory.create("chain " + chain)));
    }

    /** Waits for more commits than there are transactions in flight, and returns the last of them. */
    Transaction awaitNewCommit() {
        int index = committed.size() + 3 * CHAINS;
        until(() -> committed.size() > index);
        return committed.get(index);
    }

    /** Waits until every posted transaction is committed, and returns all of them. */
    List<Transaction> finish() {
        stopping = true;
        until(() -> runningChains.get() == 0);
        return List.copyOf(committed);
    }

    private void extend(Transaction tx) {
        commit(tx).onSuccess(done -> {
            committed.add(tx);
            if (stopping) {
                runningChains.decrementAndGet();
            } else {
                extend(factory.transfer(tx, "next"));
            }
        });
    }

    private Future<Void> commit(Transaction tx) {
        return ledger.post(tx)
                .transform(anyOutcome -> vertx.timer(POLL_MILLIS))
                .compose(fired -> ledger.heights(tx.id()).otherwise(List.of()))
                .compose(heights -> heights.isEmpty() ? commit(tx) : Future.succeededFuture());
    }
}
