package health.countersign.validator;

import health.countersign.validator.writer.LedgerWriter;
import health.countersign.validator.writer.WriterGroupMembership;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases this process's lanes to the other validators while its ledger nodes do not work (ADR 18). The last validator
 * never releases its lanes, so changes are still decided while the whole ledger is unavailable.
 *
 * <p>Use this class from the verticle's context only.
 */
final class LaneFailoverScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(LaneFailoverScheduler.class);

    /** The timeout for committing a transaction, and for reading a commit from the ledger after Kafka reports it. */
    private static final Duration STALL_LIMIT = Duration.ofSeconds(15);

    /** The interval between checks is random, so that two stalled validators do not keep leaving at the same time. */
    private static final long MIN_INTERVAL_MILLIS = 2_000;

    private static final long MAX_INTERVAL_MILLIS = 4_000;

    private final Vertx vertx;
    private final LedgerWriter writer;
    private final WriterGroupMembership group;
    private final Consumer<Boolean> pauseLanes;
    private long timer = -1;
    private boolean stopped;

    /**
     * Creates a scheduler for a writer that has started.
     *
     * @param pauseLanes receives, after every check, whether the lane processors must be paused
     */
    LaneFailoverScheduler(Vertx vertx, LedgerWriter writer, Consumer<Boolean> pauseLanes) {
        this.vertx = vertx;
        this.writer = writer;
        this.group = writer.membership();
        this.pauseLanes = pauseLanes;
    }

    void start() {
        if (!stopped) {
            long delay = ThreadLocalRandom.current().nextLong(MIN_INTERVAL_MILLIS, MAX_INTERVAL_MILLIS);
            timer = vertx.setTimer(delay, due -> check().onComplete(checked -> start()));
        }
    }

    void stop() {
        stopped = true;
        vertx.cancelTimer(timer);
    }

    private Future<Void> check() {
        boolean behind = writer.isBehindKafka(STALL_LIMIT);
        Future<Boolean> mustRelease = behind || writer.hasOverdueTransaction(STALL_LIMIT)
                ? group.hasOtherMembers()
                : Future.succeededFuture(false);
        return mustRelease
                .compose(release -> stopped ? Future.<Void>succeededFuture() : apply(release, behind))
                .onFailure(failure -> LOG.atWarn()
                        .addKeyValue("failure", failure.getClass().getSimpleName())
                        .log("failed to query or change the consumer group of the ledger writers; retrying"));
    }

    /** The lane processors need only the commits that Kafka reports, so they keep running unless they lack those. */
    private Future<Void> apply(boolean release, boolean behind) {
        if (release && group.isMember()) {
            LOG.atWarn()
                    .addKeyValue("behind", behind)
                    .log("the ledger nodes of this validator are not making progress;"
                            + " releasing its lanes to the other validators");
        } else if (!release && !group.isMember()) {
            LOG.atInfo().log("accepting lanes again");
        }
        pauseLanes.accept(release && behind);
        return release ? group.leave() : group.join();
    }
}
