package health.countersign.embedded.ledger;

import health.countersign.domain.SignatureVerifier;
import health.countersign.embedded.DirectoryLock;
import health.countersign.embedded.EmbeddedStartException;
import health.countersign.embedded.LoopbackPortChooser;
import health.countersign.embedded.PersistentProperties;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.Transaction;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** A durable single-node ledger in this JVM that serves BigchainDB 2.2's HTTP API and event stream on 127.0.0.1. */
public final class EmbeddedLedgerNode {
    private static final String STATE_FILE = "ledger.properties";
    private static final int WORKERS = 4;
    private static final int GRACE_SECONDS = 5;

    private final Vertx vertx;
    private final DirectoryLock lock;
    private final LedgerStore store;
    private final Mempool mempool = new Mempool();
    private final EventStream stream;
    private final TransactionAdmission admission;
    private final BlockCommitter committer;
    private final WorkerExecutor workers;
    private final int port;
    private final int eventsPort;
    private final String validatorKey;
    private final AtomicReference<Future<Void>> closed = new AtomicReference<>();
    private HttpServer api;
    private volatile Runnable requestListener = () -> {};

    private EmbeddedLedgerNode(Vertx vertx, LedgerSettings settings, SignatureVerifier signatures, DirectoryLock lock) {
        this.vertx = vertx;
        this.lock = lock;
        PersistentProperties state = PersistentProperties.load(settings.directory(), STATE_FILE);
        this.port = LoopbackPortChooser.choose(settings.port(), state.number("port"));
        this.eventsPort = settings.eventsPort() == 0
                ? LoopbackPortChooser.chooseOtherThan(state.number("events.port"), port)
                : LoopbackPortChooser.choose(settings.eventsPort(), 0);
        this.validatorKey = state.text("validator.key").orElseGet(EmbeddedLedgerNode::newValidatorKey);
        state.put("port", port)
                .put("events.port", eventsPort)
                .put("validator.key", validatorKey)
                .save();
        this.store = LedgerStore.open(settings.directory().resolve("chain"));
        this.admission = new TransactionAdmission(store, signatures, mempool);
        this.stream = new EventStream(vertx);
        this.committer = new BlockCommitter(mempool, store, signatures, stream::publish);
        this.workers = vertx.createSharedWorkerExecutor("ledger-" + port, WORKERS);
    }

    /**
     * Opens the store and starts listening. The future fails with {@link EmbeddedStartException} if the directory is in
     * use or damaged, or a requested port is in use.
     *
     * @param vertx the Vert.x instance, which the caller remains responsible for closing
     * @param signatures the Ed25519 signature verifier, which is called on worker threads
     */
    public static Future<EmbeddedLedgerNode> start(Vertx vertx, LedgerSettings settings, SignatureVerifier signatures) {
        return vertx.executeBlocking(() -> open(vertx, settings, signatures)).compose(EmbeddedLedgerNode::listen);
    }

    private static EmbeddedLedgerNode open(Vertx vertx, LedgerSettings settings, SignatureVerifier signatures) {
        DirectoryLock lock = DirectoryLock.of(settings.directory());
        try {
            EmbeddedLedgerNode node = new EmbeddedLedgerNode(vertx, settings, signatures, lock);
            node.committer.start();
            return node;
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Generates the public key that this node reports as its Tendermint validator key. The node never signs with it, so
     * the private key is discarded.
     */
    private static String newValidatorKey() {
        return Base64.getEncoder()
                .encodeToString(Ed25519.preferred()
                        .signingKey(Ed25519.newSeed())
                        .publicKey()
                        .bytes());
    }

    private Future<EmbeddedLedgerNode> listen() {
        NodeDescription description = new NodeDescription(streamUri().toString(), validatorKey);
        Router router = new LedgerApi(vertx, workers, store, admission, description).router();
        api = vertx.createHttpServer(new HttpServerOptions().setCompressionSupported(false))
                .requestHandler(request -> {
                    requestListener.run();
                    router.handle(request);
                });
        return api.listen(port, LoopbackPortChooser.LOOPBACK)
                .compose(listening -> stream.listen(eventsPort, LoopbackPortChooser.LOOPBACK))
                .map(this)
                .recover(failure -> close().transform(closing -> Future.failedFuture(new EmbeddedStartException(
                        "the ledger node cannot listen on ports " + port + " and " + eventsPort + ": "
                                + failure.getMessage(),
                        failure))));
    }

    /** Sets the listener that is called for each request to the HTTP API. */
    public void onRequest(Runnable listener) {
        requestListener = listener;
    }

    /** Returns the address of the HTTP API, {@code http://127.0.0.1:<port>}. */
    public URI uri() {
        return URI.create("http://" + LoopbackPortChooser.LOOPBACK + ":" + port);
    }

    /** Returns the base address of the event stream without its path, {@code ws://127.0.0.1:<port>}. */
    public URI eventsUri() {
        return URI.create("ws://" + LoopbackPortChooser.LOOPBACK + ":" + eventsPort);
    }

    /**
     * Returns the full address of the event stream, {@code ws://127.0.0.1:<port>/api/v1/streams/valid_transactions}.
     */
    public URI streamUri() {
        return eventsUri().resolve(EventStream.PATH);
    }

    /** Returns the height of the last block, or 0 if there is none. */
    public long height() {
        return store.height();
    }

    /**
     * Submits a whole block of transactions, as if another ledger node had proposed it. This is the only way for a
     * transaction to spend an output of another transaction in the same block.
     */
    List<PendingTransaction> submitBlock(List<Transaction> block) {
        return admission.acceptBlock(block);
    }

    /**
     * Finishes in-flight requests, commits pending transactions, and releases the directory and ports. Call it before
     * closing the Vert.x instance. Idempotent.
     */
    public Future<Void> close() {
        Promise<Void> promise = Promise.promise();
        Future<Void> previous = closed.compareAndExchange(null, promise.future());
        if (previous != null) {
            return previous;
        }
        Future<Void> drained = api == null ? Future.succeededFuture() : api.shutdown(GRACE_SECONDS, TimeUnit.SECONDS);
        drained.transform(stopped -> vertx.executeBlocking(this::closeStore, false))
                .eventually(() -> stream.close(GRACE_SECONDS))
                .eventually(workers::close)
                .onComplete(promise);
        return promise.future();
    }

    private Void closeStore() {
        committer.close();
        store.close();
        lock.close();
        return null;
    }
}
