package health.countersign.validator;

import health.countersign.domain.Consortium;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.CachingSignatureVerifier;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.platform.VerticleDependencies;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.Topics;
import health.countersign.platform.tracing.Tracer;
import health.countersign.validator.stream.LaneMetrics;
import health.countersign.validator.stream.LaneStreamsRunner;
import health.countersign.validator.stream.LaneTopology;
import health.countersign.validator.writer.LedgerWriter;
import health.countersign.validator.writer.StoredLaneSnapshotLoader;
import io.micrometer.core.instrument.Gauge;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and connects the validator's two parts: the Kafka Streams processors of the lanes, and the ledger writer. */
public final class ValidatorVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(ValidatorVerticle.class);
    private static final int SIGNATURE_CACHE_SIZE = 100_000;

    private final ValidatorSettings settings;
    private final VerticleDependencies platform;
    private Tracer tracer = Tracer.OFF;
    private EventLog log;
    private BigchainDbLedger ledger;
    private LedgerWriter writer;
    private LaneFailoverScheduler failover;
    private Future<LaneStreamsRunner> lanes =
            Future.failedFuture("waiting for the validator to catch up with the ledger");
    private boolean stopped;

    public ValidatorVerticle(ValidatorSettings settings, VerticleDependencies platform) {
        this.settings = settings;
        this.platform = platform;
    }

    @Override
    public Future<?> start() {
        Ed25519 ed25519 = Ed25519.preferred();
        LOG.atInfo().addKeyValue("ed25519", ed25519.provider()).log("loaded the Ed25519 library");
        return vertx.executeBlocking(() -> ConsortiumFile.read(settings.consortium(), ed25519))
                .compose(consortium -> Topics.create(
                                vertx, settings.kafka(), consortium.document().lanes())
                        .compose(v -> start(consortium, new CachingSignatureVerifier(ed25519, SIGNATURE_CACHE_SIZE))));
    }

    private Future<Void> start(Consortium consortium, CachingSignatureVerifier verifier) {
        tracer = platform.tracer(settings, "validator");
        log = platform.log(vertx, settings.kafka());
        ledger = new BigchainDbLedger(vertx, settings.ledger().settings());
        LaneMetrics metrics = new LaneMetrics(platform.metrics(), tracer);
        Path lanesDirectory = settings.streams().directory().resolve("lanes");
        return vertx.executeBlocking(() -> StoredLaneSnapshotLoader.open(consortium, verifier, lanesDirectory))
                .compose(snapshotLoader -> {
                    writer = new LedgerWriter(vertx, log, ledger, snapshotLoader, platform.clock(), tracer);
                    registerMonitoring(consortium.lanes().get(0));
                    return writer.start(
                            settings.streams().application() + "-writer",
                            settings.ledger().poll());
                })
                .map(started -> {
                    platform.health()
                            .addRequired(
                                    "lanes",
                                    "The validator is not processing its lanes.",
                                    () -> lanes.compose(LaneStreamsRunner::running));
                    started.caughtUp().onSuccess(read -> startLanes(consortium, verifier, metrics));
                    failover = new LaneFailoverScheduler(vertx, writer, this::pauseLanes);
                    failover.start();
                    return null;
                });
    }

    /**
     * Starts the lane processors. Call it only after the ledger has been read. Otherwise, if this validator has lost
     * its stored lane state, it would treat already committed changes as still pending.
     */
    private void startLanes(Consortium consortium, CachingSignatureVerifier verifier, LaneMetrics metrics) {
        if (!stopped) {
            lanes = LaneStreamsRunner.start(
                    vertx,
                    () -> LaneTopology.of(
                            consortium, verifier, settings.pace(), metrics, writer::lane, writer.epochs()),
                    settings.streams()
                            .limitThreads(
                                    consortium.document().lanes(),
                                    Runtime.getRuntime().availableProcessors()),
                    settings.kafka());
            lanes.onFailure(failure -> LOG.atError().setCause(failure).log("failed to start processing the lanes"));
        }
    }

    private void pauseLanes(boolean paused) {
        if (lanes.succeeded()) {
            lanes.result().setPaused(paused);
        }
    }

    private void registerMonitoring(String firstLane) {
        Gauge.builder("countersign.validator.unknown.seconds", this::unknownSeconds)
                .description("age of the oldest transaction that the ledger has neither committed nor refused")
                .register(platform.metrics());
        platform.health()
                .addDisk(vertx, settings.streams().directory())
                .addOptional("log", "Kafka is unavailable or denies access to this service.", log::available)
                .addOptional(
                        "ledger",
                        "The ledger is unavailable or is not committing transactions.",
                        () -> unknownSeconds() < LedgerWriter.alertThreshold().toSeconds()
                                ? ledger.checkHealth(firstLane)
                                : Future.failedFuture("timed out waiting for the ledger to report whether a transaction"
                                        + " was committed"));
    }

    private long unknownSeconds() {
        return writer.oldestUnknown()
                .map(since ->
                        Duration.between(since, platform.clock().instant()).toSeconds())
                .orElse(0L);
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        if (failover != null) {
            failover.stop();
        }
        Future<Void> lanesClosed = lanes.compose(LaneStreamsRunner::close, neverStarted -> Future.succeededFuture());
        Future<?> writerClosed = writer == null ? Future.succeededFuture() : writer.close(lanesClosed);
        return Future.join(lanesClosed, writerClosed)
                .eventually(() -> log == null ? Future.succeededFuture() : log.close())
                .eventually(() -> tracer.close(context))
                .onComplete(v -> {
                    if (ledger != null) {
                        ledger.close();
                    }
                });
    }
}
