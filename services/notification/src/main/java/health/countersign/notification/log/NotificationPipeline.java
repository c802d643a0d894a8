package health.countersign.notification.log;

import health.countersign.domain.ChangeId;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.SignatureVerifier;
import health.countersign.notification.cursor.RestartCheckpoint;
import health.countersign.notification.cursor.SubscriptionPosition;
import health.countersign.notification.event.LifecycleTopics;
import health.countersign.notification.ordering.ChangeNotificationDeriver;
import health.countersign.notification.ordering.LaneEventSequencer;
import health.countersign.notification.ordering.NotifiedStepTracker;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.EventReader;
import health.countersign.platform.log.OffsetRange;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Reads events from Kafka, verifies and orders them, and buffers the resulting notifications for this process's
 * subscriptions. At startup it rereads enough of each lane to rebuild the latest notifications, and then follows new
 * records.
 */
public final class NotificationPipeline {
    private static final long CHECKPOINT_MILLIS = 10_000;

    private final Vertx vertx;
    private final EventLog log;
    private final ConsortiumAndMessageCatalog config;
    private final AmendmentReader amendments;
    private final VerifiedEventSource source;
    private final int size;
    private final MemberActivityTracker lastActivity = new MemberActivityTracker();
    private RestartCheckpoint checkpoint;
    private NotificationBuffer window;
    private LaneSequencerFeeder sequencers;
    private EventReader reader;
    /**
     * The id of the timer that periodically saves the Kafka offsets from which to resume after a restart. These offsets
     * depend on which changes are pending, which is known only after the pipeline has caught up with Kafka. Until then,
     * the timer is not started and this field is empty.
     */
    private Optional<Long> checkpointTimer = Optional.empty();

    private long checkpointedEnd;

    /**
     * Creates the pipeline.
     *
     * @param size the capacity of the in-memory buffer, in notifications
     */
    public NotificationPipeline(
            Vertx vertx,
            EventLog log,
            ConsortiumAndMessageCatalog config,
            ConsortiumVersionTracker versions,
            SignatureVerifier verifier,
            int size) {
        this.vertx = vertx;
        this.log = log;
        this.config = config;
        this.amendments = new AmendmentReader(vertx, log, versions);
        this.source =
                new VerifiedEventSource(vertx, new EventVerifier(config.consortium(), versions, verifier), amendments);
        this.size = size;
    }

    /** Starts reading. The future succeeds once all records that were in the log have been processed. */
    public Future<Void> start(RestartCheckpoint from) {
        checkpoint = from;
        return amendments
                .start()
                .compose(v -> log.bounds(LogReplayFactory.all(document().lanes())))
                .compose(bounds -> checkpoint
                        .read()
                        .compose(restored -> restored.map(saved -> LogReplayFactory.rewindAfterTruncation(log, saved))
                                .orElseGet(Future::succeededFuture)
                                .compose(v -> read(bounds, restored))));
    }

    private Future<Void> read(Map<TopicLane, OffsetRange> bounds, Optional<SubscriptionPosition> restored) {
        int lanes = document().lanes();
        Map<TopicLane, Long> oldest = new HashMap<>();
        bounds.forEach((lane, bound) -> oldest.put(lane, Math.max(bound.oldest(), bound.end() - size)));
        SubscriptionPosition start = SubscriptionPosition.at(IntStream.range(0, lanes)
                .mapToObj(lane -> LogReplayFactory.offsets(lane, oldest::get))
                .toList());
        SubscriptionPosition begin = restored.filter(position -> isResumable(position, bounds, oldest))
                .orElse(start);
        Map<TopicLane, Long> from = new HashMap<>();
        oldest.forEach((lane, offset) -> from.put(lane, Math.max(offset, begin.lookback(lane))));
        window = new NotificationBuffer(size, begin, start);
        List<LaneEventSequencer> laneSequencers = IntStream.range(0, lanes)
                .mapToObj(
                        lane -> createSequencer(lane, LogReplayFactory.offsets(lane, from::get), begin, begin != start))
                .toList();
        sequencers = new LaneSequencerFeeder(
                vertx, log, source, laneSequencers, new NotificationBufferWriter(window, lastActivity, begin));
        return sequencers
                .read("notification", from)
                .compose(opened -> {
                    reader = opened;
                    opened.exitIfPositionIsLost();
                    return opened.caughtUp();
                })
                .compose(v -> sequencers.whenEmitted())
                .onSuccess(v -> window.markPositionsStale())
                .onSuccess(v ->
                        checkpointTimer = Optional.of(vertx.setPeriodic(CHECKPOINT_MILLIS, tick -> writeCheckpoint())));
    }

    private LaneEventSequencer createSequencer(int lane, long[] from, SubscriptionPosition begin, boolean restored) {
        ChangeNotificationDeriver cache = createCache(change -> Optional.empty());
        boolean complete = restored && Arrays.equals(from, begin.lane(lane).lookback());
        if (!complete && from[LifecycleTopics.index(Topic.OUTCOMES)] > 0) {
            cache.startMidLog();
        }
        return new LaneEventSequencer(lane, cache, from, begin.lane(lane)::has);
    }

    /**
     * Returns whether reading can resume from the given position. It can if Kafka still has all records after the
     * position, and if those records fit into the in-memory buffer.
     */
    private static boolean isResumable(
            SubscriptionPosition position, Map<TopicLane, OffsetRange> bounds, Map<TopicLane, Long> oldest) {
        return bounds.keySet().stream().allMatch(lane -> {
            long next = position.lane(lane.lane()).offset(LifecycleTopics.index(lane.topic()));
            return next >= oldest.get(lane) && next <= bounds.get(lane).end();
        });
    }

    /**
     * Saves the Kafka position at which reading resumes after a restart. The saved position lies far enough back that
     * the restarted service can rebuild the recent notifications, because new subscribers can ask for those.
     */
    private Future<Void> writeCheckpoint() {
        if (checkpointedEnd == window.end()) {
            return Future.succeededFuture();
        }
        checkpointedEnd = window.end();
        return checkpoint.write(window.recent(NotificationBuffer.RECENT));
    }

    private ConsortiumDocument document() {
        return config.consortium().document();
    }

    private ChangeNotificationDeriver createCache(Function<ChangeId, Optional<NotifiedStepTracker>> fallback) {
        return new ChangeNotificationDeriver(
                config.sentences(), size / document().lanes(), fallback);
    }

    public NotificationBuffer window() {
        return window;
    }

    public MemberActivityTracker lastActivity() {
        return lastActivity;
    }

    public NextNotificationReader.ReplayFactory archive() {
        return new LogReplayFactory(
                vertx, log, source, document().lanes(), (lane, fallback) -> createCache(fallback), sequencers::lane);
    }

    /** Returns the number of events whose change or batch could not be found in Kafka. */
    public double unattributed() {
        return IntStream.range(0, document().lanes())
                .mapToLong(lane -> sequencers.lane(lane).cache().unattributed())
                .sum();
    }

    /** Readiness check that fails while the log is not being read. */
    public Future<Void> check() {
        return reader != null && !reader.ended().isComplete()
                ? Future.succeededFuture()
                : Future.failedFuture("the notification service is not reading events from Kafka");
    }

    public Future<Void> stop() {
        checkpointTimer.ifPresent(vertx::cancelTimer);
        if (sequencers != null) {
            sequencers.close();
        }
        Future<Void> closed = reader == null ? Future.succeededFuture() : reader.close();
        return closed.eventually(amendments::stop)
                .eventually(() -> checkpointTimer.isPresent() ? writeCheckpoint() : Future.succeededFuture());
    }
}
