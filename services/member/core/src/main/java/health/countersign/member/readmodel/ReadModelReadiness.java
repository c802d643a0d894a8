package health.countersign.member.readmodel;

import health.countersign.domain.OrganizationId;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.InitialSyncTracker;
import health.countersign.store.audit.MissingAuditLogCheck;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the local read model has caught up with the data that Kafka and the ledger held at startup. Until it
 * has caught up, queries could wrongly report that data does not exist. Use this class from only one event loop.
 */
public final class ReadModelReadiness {
    /**
     * The name under which the ledger is registered as one of the read model's data sources. The ledger must always be
     * among those sources.
     */
    public static final String LEDGER = "ledger";

    private static final long POLL_MILLIS = 200;
    private static final long TIMEOUT_MILLIS = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(ReadModelReadiness.class);

    /** Whether the read model can serve queries, and whether its data is current. */
    public enum State {
        /** The read model serves no queries, because it is still loading data that was written before startup. */
        FILLING,
        /**
         * The read model serves possibly stale data, because Kafka or the ledger was unavailable at startup. Each
         * response must carry a warning. Stale data is served rather than none, because patients need treatment during
         * an outage too.
         */
        BEHIND,
        /** The read model is up to date and serves all queries. */
        CURRENT
    }

    /**
     * Whether the service has caught up with a data source, either Kafka or the ledger. {@code READ} means that the
     * service has read everything that the source held at startup.
     */
    private enum SourceState {
        NOT_READ,
        UNAVAILABLE,
        READ
    }

    private final Vertx vertx;
    private final StoreExecutor store;
    private final OrganizationId self;
    private final Map<String, SourceState> sources = new TreeMap<>();
    private final Promise<Void> ready = Promise.promise();
    private Consumer<SqlSession> caughtUpStep = session -> {};
    private State state = State.FILLING;
    private boolean initialSyncDone;
    private boolean stopped;

    public ReadModelReadiness(Vertx vertx, StoreExecutor store, OrganizationId self) {
        this.vertx = vertx;
        this.store = store;
        this.self = self;
    }

    /**
     * Starts checking periodically whether the local database has caught up with its data sources, Kafka and the
     * ledger. The future succeeds when the database can serve queries. It fails if the access audit log is missing,
     * because every query must be audited.
     *
     * @param checks one check per source, keyed by the source's name. Each check reports whether the database has
     *     caught up with its source. While the source is unavailable, the check fails or is slow.
     */
    public Future<Void> start(Map<String, Supplier<Future<Boolean>>> checks) {
        checks.keySet().forEach(source -> sources.put(source, SourceState.NOT_READ));
        return store.read(session -> new InitialSyncTracker(session).isComplete())
                .compose(filled -> {
                    initialSyncDone = filled;
                    checks.forEach(this::poll);
                    return ready.future();
                });
    }

    /**
     * Sets a write to run when all sources have been read. It runs in the transaction that ends the initial sync, so a
     * new or restored read model serves no query before it.
     */
    public void onCaughtUp(Consumer<SqlSession> step) {
        caughtUpStep = step;
    }

    public void stop() {
        stopped = true;
    }

    public State state() {
        return state;
    }

    /**
     * Returns the names of the data sources that the service has not caught up with since startup, because they are
     * unavailable. Kafka's name in this list is {@code log}.
     */
    public List<String> unavailableSources() {
        return sources.entrySet().stream()
                .filter(source -> source.getValue() == SourceState.UNAVAILABLE)
                .map(Map.Entry::getKey)
                .toList();
    }

    private void poll(String source, Supplier<Future<Boolean>> check) {
        long timeout = vertx.setTimer(TIMEOUT_MILLIS, fired -> updateSource(source, SourceState.UNAVAILABLE));
        Future<Boolean> result = check.get()
                .compose(read -> read && source.equals(LEDGER) ? checkAuditLog() : Future.succeededFuture(read));
        result.onComplete(read -> {
            vertx.cancelTimer(timeout);
            boolean done = read.succeeded() && read.result();
            updateSource(
                    source,
                    done ? SourceState.READ : read.succeeded() ? SourceState.NOT_READ : SourceState.UNAVAILABLE);
            if (!done && !stopped) {
                vertx.setTimer(POLL_MILLIS, fired -> poll(source, check));
            }
        });
    }

    /**
     * Checks that the access audit log has not been lost or replaced. If the ledger shows activity by this
     * organization, the service has run before and must already have an audit log.
     *
     * <p>Run this check before the service signs or writes anything. Otherwise, a newly installed service would mistake
     * its own new activity for evidence of an earlier run.
     */
    private Future<Boolean> checkAuditLog() {
        return store.write(session -> new MissingAuditLogCheck(session).confirm(self))
                .map(missing -> {
                    missing.ifPresent(ready::tryFail);
                    stopped |= missing.isPresent();
                    return missing.isEmpty();
                })
                .otherwise(false);
    }

    private void updateSource(String source, SourceState next) {
        sources.put(source, next);
        if (state == State.FILLING && initialSyncDone && next == SourceState.UNAVAILABLE) {
            LOG.atWarn()
                    .addKeyValue("away", unavailableSources())
                    .log("Kafka or the ledger is unavailable at startup;"
                            + " serving possibly stale data from the local database");
            transitionTo(State.BEHIND);
        } else if (sources.values().stream().allMatch(SourceState.READ::equals)) {
            complete();
        }
    }

    private void complete() {
        store.update(caughtUpStep.andThen(session -> new InitialSyncTracker(session).markComplete()))
                .onSuccess(v -> transitionTo(State.CURRENT))
                .onFailure(failure -> {
                    if (!stopped) {
                        vertx.setTimer(POLL_MILLIS, fired -> complete());
                    }
                });
    }

    private void transitionTo(State next) {
        state = next;
        ready.tryComplete();
    }
}
