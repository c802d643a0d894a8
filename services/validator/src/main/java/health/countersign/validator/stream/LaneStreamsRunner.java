package health.countersign.validator.stream;

import health.countersign.platform.log.KafkaAccessDenialTracker;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.operations.FatalErrorHandler;
import health.countersign.platform.operations.WallClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the Kafka Streams topology of this process and restarts it after failures. */
public final class LaneStreamsRunner {
    private static final Logger LOG = LoggerFactory.getLogger(LaneStreamsRunner.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(15);
    private static final long RETRY_MILLIS = 5_000;
    private static final long RENEW_MILLIS = 60_000;

    private final Vertx vertx;
    /** Orders all restarts, including those that a thread of Kafka Streams requests. */
    private final Context context;

    private final Supplier<KafkaStreams> streamsFactory;
    private final LocalStateFreshnessCheck localState;
    private final KafkaAccessDenialTracker authorizationMonitor;
    private Optional<KafkaStreams> streams = Optional.empty();
    private long timer;
    private boolean closing;
    private volatile boolean paused;

    private LaneStreamsRunner(
            Vertx vertx,
            Supplier<KafkaStreams> streamsFactory,
            LocalStateFreshnessCheck localState,
            KafkaAccessDenialTracker authorizationMonitor) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.streamsFactory = streamsFactory;
        this.localState = localState;
        this.authorizationMonitor = authorizationMonitor;
    }

    /**
     * Starts processing lanes. The future succeeds after the first attempt, before any lane is assigned. A failed
     * attempt is retried; {@link #running} reports the state.
     */
    public static Future<LaneStreamsRunner> start(
            Vertx vertx, Supplier<Topology> topology, StreamsSettings settings, KafkaSettings kafka) {
        LaneStreamsRunner lanes = new LaneStreamsRunner(
                vertx,
                () -> new KafkaStreams(
                        topology.get(),
                        settings.properties(kafka),
                        new StreamsClientSupplier(kafka.gather()),
                        new MonotonicTime(WallClock.system())),
                new LocalStateFreshnessCheck(settings, kafka),
                new KafkaAccessDenialTracker(kafka));
        return lanes.context.executeBlocking(() -> {
            lanes.restart();
            lanes.timer = vertx.setPeriodic(RENEW_MILLIS, tick -> lanes.renew());
            return lanes;
        });
    }

    private void startStreams() {
        boolean current;
        try {
            current = localState.isCurrent();
        } catch (KafkaException e) {
            if (!authorizationMonitor.recordFailure(e)) {
                LOG.atWarn().setCause(e).log("cannot reach Kafka to start lane processing; retrying");
            }
            restartLater();
            return;
        }
        startStreams(current);
    }

    private synchronized void startStreams(boolean current) {
        if (!closing && !paused) {
            KafkaStreams next = streamsFactory.get();
            // The client already locks the state directory, so a restart must close it even if it fails to start.
            streams = Optional.of(next);
            if (!current) {
                LOG.atInfo().log("local lane state is missing or out of date; restoring it from Kafka");
                next.cleanUp();
            }
            next.setUncaughtExceptionHandler(this::onThreadFailure);
            next.setStateListener((state, before) -> {
                LOG.atInfo().addKeyValue("state", state).log("Kafka Streams state changed");
                if (state == KafkaStreams.State.RUNNING) {
                    renew();
                } else if (state == KafkaStreams.State.ERROR) {
                    restartLater();
                }
            });
            next.start();
        }
    }

    /**
     * Renews the marker file, which certifies that the lane state on disk is still up to date. If the previous renewal
     * was too long ago, this method restarts Kafka Streams instead. That happens after the process was suspended for
     * days, because its state is then too old to catch up from Kafka.
     */
    private void renew() {
        runOrdered(() -> {
            if (isRunning() && !localState.renew()) {
                LOG.atWarn().log("lane processing was disconnected from Kafka for too long; restarting it");
                restart();
            }
        });
    }

    /**
     * Decides how Kafka Streams handles a failed stream thread. After an authorization failure, the whole Kafka Streams
     * client shuts down instead of replacing the thread, because Kafka would immediately refuse every replacement
     * thread too.
     */
    private StreamThreadExceptionResponse onThreadFailure(Throwable failure) {
        if (failure instanceof Error error) {
            FatalErrorHandler.escalate(error);
        }
        if (authorizationMonitor.recordFailure(failure)) {
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        }
        LOG.atError().setCause(failure).log("a lane processing thread failed; replacing it");
        return StreamThreadExceptionResponse.REPLACE_THREAD;
    }

    /**
     * Pauses or resumes lane processing. A paused process leaves the consumer group, so that the other validators take
     * over its lanes. Call this method from one thread only.
     */
    public void setPaused(boolean pause) {
        if (pause != paused) {
            paused = pause;
            LOG.atInfo().log(pause ? "pausing lane processing" : "resuming lane processing");
            scheduleRestart();
        }
    }

    private void restartLater() {
        vertx.setTimer(RETRY_MILLIS, due -> scheduleRestart());
    }

    private void scheduleRestart() {
        runOrdered(this::restart);
    }

    private void restart() {
        try {
            current().ifPresent(LaneStreamsRunner::close);
            if (!paused) {
                startStreams();
            }
        } catch (RuntimeException e) {
            // For example, a client that was slow to shut down still holds the lock on the state directory.
            LOG.atWarn().setCause(e).log("cannot start lane processing; retrying");
            restartLater();
        }
    }

    private void runOrdered(Runnable work) {
        context.executeBlocking(Executors.callable(work), true);
    }

    private synchronized Optional<KafkaStreams> current() {
        return streams;
    }

    private boolean isRunning() {
        return current()
                .filter(lanes -> lanes.state() == KafkaStreams.State.RUNNING)
                .isPresent();
    }

    /** Returns a future that fails unless this process is currently processing its lanes. */
    public Future<Void> running() {
        if (paused) {
            return Future.failedFuture("lane processing is paused until this validator has caught up with the ledger");
        }
        return isRunning()
                ? Future.succeededFuture()
                : Future.failedFuture("lane processing is not running (state: "
                        + current().map(lanes -> lanes.state().name()).orElse("waiting for Kafka") + ")");
    }

    /** Commits the open Kafka transactions, leaves the consumer group and releases the state directory. */
    public Future<Void> close() {
        vertx.cancelTimer(timer);
        return vertx.executeBlocking(
                () -> {
                    markClosing().ifPresent(LaneStreamsRunner::close);
                    localState.release();
                    return null;
                },
                false);
    }

    private static void close(KafkaStreams lanes) {
        CloseOptions options = CloseOptions.timeout(CLOSE_TIMEOUT)
                .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
        if (!lanes.close(options)) {
            LOG.atWarn().log("timed out waiting for lane processing to shut down");
        }
    }

    private synchronized Optional<KafkaStreams> markClosing() {
        closing = true;
        return streams;
    }
}
