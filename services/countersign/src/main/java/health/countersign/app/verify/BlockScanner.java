package health.countersign.app.verify;

import health.countersign.ledger.Ledger;
import health.countersign.ledger.Transaction;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Reads the ledger block by block, from the block with a consortium's first transaction to the block with its latest
 * transaction.
 */
public record BlockScanner(Ledger ledger) {
    private static final int IN_FLIGHT = 16;

    /**
     * The range of block heights that contains a consortium's transactions.
     *
     * @param first the lowest height of any lane's first transaction
     * @param last the highest height of any lane's latest transaction
     */
    public record Range(long first, long last) {
        public long blocks() {
            return last - first + 1;
        }
    }

    /**
     * Returns the range of ledger blocks that contains the transactions of the given lanes, or empty if none of the
     * lanes exists on the ledger.
     */
    public Future<Optional<Range>> range(List<String> lanes) {
        List<Future<List<Long>>> ends = new ArrayList<>();
        for (String lane : lanes) {
            ends.add(ledger.heights(lane));
            ends.add(ledger.head(lane)
                    .compose(head -> head.map(tx -> ledger.heights(tx.id()))
                            .orElseGet(() -> Future.succeededFuture(List.of()))));
        }
        return Future.all(ends).map(all -> {
            List<Long> heights = all.<List<Long>>list().stream()
                    .flatMap(List::stream)
                    .sorted()
                    .toList();
            return heights.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Range(heights.get(0), heights.get(heights.size() - 1)));
        });
    }

    /** Passes every transaction to the consumer in ledger order, and reports the number of blocks read so far. */
    public Future<Void> read(Range range, Consumer<Transaction> consumer, LongConsumer blocksRead) {
        return blocks(range, block -> block.transactions().forEach(consumer), blocksRead);
    }

    /** Passes every block to the consumer in ledger order, and reports the number of blocks read so far. */
    public Future<Void> blocks(Range range, Consumer<Ledger.Block> consumer, LongConsumer blocksRead) {
        Deque<Future<Optional<Ledger.Block>>> window = new ArrayDeque<>();
        return SequentialFutures.iterate(range.first(), height -> {
            if (height > range.last()) {
                return Future.succeededFuture(Optional.empty());
            }
            while (height + window.size() <= range.last() && window.size() < IN_FLIGHT) {
                window.add(ledger.block(height + window.size()));
            }
            return window.remove().map(block -> {
                block.ifPresent(consumer);
                blocksRead.accept(height - range.first() + 1);
                return Optional.of(height + 1);
            });
        });
    }
}
