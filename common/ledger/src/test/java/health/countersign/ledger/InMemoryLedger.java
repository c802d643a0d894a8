package health.countersign.ledger;

import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.LedgerException.LedgerRefused;
import health.countersign.ledger.LedgerException.LedgerUnavailable;
import health.countersign.ledger.LedgerException.LedgerUnknown;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * An in-memory ledger that applies the real ledger's validation rules. Each transaction is committed immediately in a
 * block of its own.
 */
public final class InMemoryLedger implements Ledger {
    private final InMemoryChain chain = new InMemoryChain();
    private final List<Block> blocks = new ArrayList<>();
    private final List<Consumer<Committed>> followers = new CopyOnWriteArrayList<>();
    private final List<Runnable> reconnections = new CopyOnWriteArrayList<>();
    private final BigchainDbTransactionValidator validation;
    private boolean available = true;
    private boolean notifying = true;
    private int headRequests;

    public InMemoryLedger(SignatureVerifier verifier) {
        this.validation = new BigchainDbTransactionValidator(chain, verifier);
    }

    /** Sets whether the ledger is available. While it is not, all requests fail. */
    public synchronized void setAvailable(boolean available) {
        this.available = available;
    }

    /** Enables or disables commit notifications. Enabling them reports a reconnect to the subscribers. */
    public void setNotifying(boolean notifying) {
        synchronized (this) {
            this.notifying = notifying;
        }
        if (notifying) {
            reconnections.forEach(Runnable::run);
        }
    }

    @Override
    public Future<Void> post(Transaction tx) {
        return ifAvailable(() -> {
            try {
                validation.check(Transaction.of(tx.bytes()), List.of());
            } catch (InvalidTransactionException invalid) {
                return Future.failedFuture(
                        isPermanent(invalid.error())
                                ? new LedgerRefused(invalid.error().wireName(), invalid.getMessage())
                                : new LedgerUnknown(invalid.getMessage(), invalid));
            }
            commit(tx);
            return Future.succeededFuture();
        });
    }

    private static boolean isPermanent(BigchainDbError error) {
        return error.compareTo(BigchainDbError.AMOUNT) <= 0;
    }

    private void commit(Transaction tx) {
        chain.commit(tx);
        blocks.add(new Block(blocks.size() + 1L, List.of(tx)));
        if (notifying) {
            Committed hint = new Committed(blocks.size(), tx.assetId(), tx.id());
            followers.forEach(follower -> follower.accept(hint));
        }
    }

    @Override
    public Future<Optional<Transaction>> find(String id) {
        return ifAvailable(() -> Future.succeededFuture(chain.find(id)));
    }

    @Override
    public Future<Optional<Transaction>> head(String assetId) {
        return ifAvailable(() -> {
            headRequests++;
            return Future.succeededFuture(blocks.stream()
                    .flatMap(block -> block.transactions().stream())
                    .filter(tx -> tx.assetId().equals(assetId))
                    .reduce((earlier, later) -> later));
        });
    }

    /** Returns how often the latest transaction of an asset has been requested. */
    synchronized int headRequests() {
        return headRequests;
    }

    @Override
    public Future<List<Long>> heights(String transactionId) {
        return ifAvailable(() -> Future.succeededFuture(LongStream.rangeClosed(1, blocks.size())
                .filter(height -> blocks.get((int) height - 1).transactions().stream()
                        .anyMatch(tx -> tx.id().equals(transactionId)))
                .boxed()
                .toList()));
    }

    @Override
    public Future<Optional<Block>> block(long height) {
        return ifAvailable(() -> Future.succeededFuture(
                height < 1 || height > blocks.size() ? Optional.empty() : Optional.of(blocks.get((int) height - 1))));
    }

    @Override
    public Future<Subscription> follow(Consumer<Committed> onCommitted, Runnable onReconnected) {
        followers.add(onCommitted);
        reconnections.add(onReconnected);
        return Future.succeededFuture(() -> {
            followers.remove(onCommitted);
            reconnections.remove(onReconnected);
        });
    }

    private synchronized <T> Future<T> ifAvailable(Supplier<Future<T>> operation) {
        return available ? operation.get() : Future.failedFuture(new LedgerUnavailable("switched off", null));
    }
}
