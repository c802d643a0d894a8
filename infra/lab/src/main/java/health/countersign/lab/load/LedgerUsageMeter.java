package health.countersign.lab.load;

import health.countersign.ledger.Ledger;
import health.countersign.ledger.Transaction;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Measures how much data has been written to the lanes of a ledger since this instance was created. */
final class LedgerUsageMeter {
    private final Ledger ledger;
    private final List<String> lanes;
    private final List<String> heads;

    private LedgerUsageMeter(Ledger ledger, List<String> lanes, List<String> heads) {
        this.ledger = ledger;
        this.lanes = lanes;
        this.heads = heads;
    }

    /** The number of transactions written, and their total size. */
    record LedgerUsage(int transactions, long bytes) {
        private LedgerUsage plus(LedgerUsage other) {
            return new LedgerUsage(transactions + other.transactions, bytes + other.bytes);
        }
    }

    /** Starts measuring from the latest transaction of each lane. */
    static Future<LedgerUsageMeter> start(Ledger ledger, List<String> lanes) {
        return Future.all(lanes.stream().map(ledger::head).toList())
                .map(all -> new LedgerUsageMeter(
                        ledger,
                        lanes,
                        all.<Optional<Transaction>>list().stream()
                                .map(LedgerUsageMeter::id)
                                .toList()));
    }

    private static String id(Optional<Transaction> head) {
        return head.map(Transaction::id).orElse("");
    }

    /**
     * Returns the count and size of the transactions written since measuring started. It walks each lane backward from
     * its latest transaction.
     */
    Future<LedgerUsage> usage() {
        List<Future<LedgerUsage>> each = new ArrayList<>();
        for (int lane = 0; lane < lanes.size(); lane++) {
            String startId = heads.get(lane);
            each.add(ledger.head(lanes.get(lane)).compose(head -> sumBackTo(head, startId)));
        }
        return Future.all(each)
                .map(all -> all.<LedgerUsage>list().stream().reduce(new LedgerUsage(0, 0), LedgerUsage::plus));
    }

    private Future<LedgerUsage> sumBackTo(Optional<Transaction> head, String startId) {
        AtomicReference<LedgerUsage> sum = new AtomicReference<>(new LedgerUsage(0, 0));
        if (head.isEmpty()) {
            return Future.succeededFuture(sum.get());
        }
        return SequentialFutures.iterate(head.get(), tx -> {
                    if (tx.id().equals(startId)) {
                        return Future.succeededFuture(Optional.empty());
                    }
                    sum.accumulateAndGet(new LedgerUsage(1, tx.bytes().length), LedgerUsage::plus);
                    return tx.parent().isEmpty()
                            ? Future.succeededFuture(Optional.empty())
                            : ledger.find(tx.parent().get().transactionId());
                })
                .map(done -> sum.get());
    }
}
