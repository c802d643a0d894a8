package health.countersign.ledger;

import health.countersign.domain.Digest;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.ledger.LedgerException.LedgerUnavailable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Client for the HTTP API and event stream of BigchainDB 2.2. The client does not trust the responses of the ledger
 * nodes. It parses them on worker threads.
 */
public final class BigchainDbLedger implements Ledger {
    /** The software name that the embedded ledger node reports. */
    public static final String EMBEDDED_SOFTWARE = "Countersign embedded ledger node";

    private static final Logger LOG = LoggerFactory.getLogger(BigchainDbLedger.class);
    private static final JsonLimits RESPONSE_LIMITS = JsonLimits.ofBytes(BigchainDbFailoverClient.MAX_RESPONSE_BYTES);
    private static final String TRANSACTIONS = "/api/v1/transactions";
    private static final String BLOCKS = "/api/v1/blocks";
    private static final String HEALTH = "/api/v1/health";

    private final Vertx vertx;
    private final BigchainDbFailoverClient nodes;
    private final CommitNotificationClient stream;

    public BigchainDbLedger(Vertx vertx, BigchainDbSettings settings) {
        this.vertx = vertx;
        this.nodes = new BigchainDbFailoverClient(vertx, settings);
        this.stream = new CommitNotificationClient(vertx, settings);
    }

    @Override
    public Future<Void> post(Transaction tx) {
        return nodes.post(TRANSACTIONS + "?mode=sync", tx.bytes());
    }

    @Override
    public Future<Optional<Transaction>> find(String id) {
        return get(
                TRANSACTIONS + "/" + requireId(id),
                tree -> requireRequested(Transaction.of(tree), tx -> tx.id().equals(id)));
    }

    @Override
    public Future<Optional<Transaction>> head(String assetId) {
        return get(TRANSACTIONS + "?asset_id=" + requireId(assetId) + "&last_tx=true", BigchainDbLedger::last)
                .map(found -> found.flatMap(Function.identity()))
                .map(found -> found.map(
                        last -> requireRequested(last, tx -> tx.assetId().equals(assetId))));
    }

    @Override
    public Future<List<Long>> heights(String transactionId) {
        return get(BLOCKS + "?transaction_id=" + requireId(transactionId), BigchainDbLedger::longs)
                .map(found -> found.orElse(List.of()));
    }

    @Override
    public Future<Optional<Block>> block(long height) {
        return get(BLOCKS + "/" + height, tree -> block(height, tree));
    }

    @Override
    public Future<Subscription> follow(Consumer<Committed> onCommitted, Runnable onReconnected) {
        return stream.follow(onCommitted, onReconnected);
    }

    /**
     * Checks that a ledger node's Tendermint and database both respond, and fails over to a standby node if necessary.
     * The future fails with {@link LedgerUnavailable} if no node passes. The embedded node has no health route, so only
     * its database is checked.
     *
     * @param transactionId any transaction to look up in the database; it need not exist
     */
    public Future<Void> checkHealth(String transactionId) {
        return nodes.get(HEALTH)
                .recover(failure -> Future.failedFuture(new LedgerUnavailable(
                        "every ledger node is unreachable or has no working Tendermint; check the nodes' logs",
                        failure)))
                .compose(healthyOrNotFound -> heights(transactionId))
                .mapEmpty();
    }

    /** Returns the software name that the ledger node in use reports, or empty if the node reports none. */
    public Future<Optional<String>> software() {
        return get("/", tree -> Optional.ofNullable((String) ((Map<?, ?>) tree).get("software")))
                .map(found -> found.flatMap(Function.identity()));
    }

    /**
     * Closes the connections to the ledger nodes. Subscriptions created by {@link #follow} must be closed separately by
     * their callers.
     */
    public void close() {
        nodes.close();
        stream.close();
    }

    private <T> Future<Optional<T>> get(String path, Function<Object, T> reader) {
        return nodes.get(path)
                .compose(body -> body.isEmpty()
                        ? Future.succeededFuture(Optional.empty())
                        : vertx.executeBlocking(() -> Optional.of(read(path, body.get(), reader)), false));
    }

    private static <T> T read(String path, Buffer body, Function<Object, T> reader) {
        try {
            return reader.apply(StrictJson.read(body.getBytes(), RESPONSE_LIMITS));
        } catch (MalformedJsonException
                | InvalidTransactionException
                | ClassCastException
                | NullPointerException unparsable) {
            throw new LedgerUnavailable("cannot parse a ledger node's response to GET %s".formatted(path), unparsable);
        }
    }

    private static Transaction requireRequested(Transaction returned, Predicate<Transaction> isRequested) {
        if (!isRequested.test(returned)) {
            throw new LedgerUnavailable("a ledger node returned a different transaction than the one requested", null);
        }
        return returned;
    }

    private static Optional<Transaction> last(Object tree) {
        List<?> list = (List<?>) tree;
        return list.isEmpty() ? Optional.empty() : Optional.of(Transaction.of(list.get(list.size() - 1)));
    }

    private static List<Long> longs(Object tree) {
        return ((List<?>) tree).stream().map(Long.class::cast).toList();
    }

    private static Block block(long height, Object tree) {
        List<Transaction> transactions = new ArrayList<>();
        for (Object each : (List<?>) ((Map<?, ?>) tree).get("transactions")) {
            try {
                transactions.add(Transaction.of(each));
            } catch (InvalidTransactionException malformed) {
                LOG.warn("Ignored a malformed transaction in block {}: {}", height, malformed.error());
            }
        }
        return new Block(height, transactions);
    }

    private static String requireId(String id) {
        return new Digest(id).hex();
    }
}
