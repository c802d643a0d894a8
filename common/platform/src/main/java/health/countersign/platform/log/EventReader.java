package health.countersign.platform.log;

import health.countersign.platform.operations.FatalErrorHandler;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.kafka.client.consumer.KafkaReadStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads lanes from given positions without a consumer group. It delivers existing records and then new ones as one
 * gapless sequence. The caller is responsible for storing progress.
 */
public final class EventReader {
    private static final Logger LOG = LoggerFactory.getLogger(EventReader.class);

    private final Context context;
    private final KafkaReadStream<String, RawAndDecodedRecord.Decoded> stream;
    private final EventDecodingConsumer kafka;
    private final PartitionDispatcher dispatcher;
    /**
     * The lanes that are still catching up. The key is a lane, and the value is its end offset at the time the reader
     * started. A lane is removed when the reader reaches that offset.
     */
    private final Map<TopicLane, Long> catchUpTargets = new HashMap<>();

    private final Promise<Void> caughtUp = Promise.promise();
    private final Promise<Void> ended = Promise.promise();
    private Optional<BiConsumer<Set<TopicLane>, Instant>> progressListener = Optional.empty();

    EventReader(
            Vertx vertx,
            EventDecodingConsumer kafka,
            Function<TopicLane, PartitionWorker> lanes,
            KafkaAccessDenialTracker authorizationMonitor) {
        this.context = vertx.getOrCreateContext();
        this.kafka = kafka;
        this.stream = KafkaReadStream.create(vertx, kafka);
        this.dispatcher = new PartitionDispatcher(vertx, stream, lanes, authorizationMonitor)
                .betweenPolls(this::checkProgress)
                .stopWhen(this::closeIfFatal);
    }

    /** Starts each lane at the given offset, or at its oldest record if none is given. */
    Future<EventReader> start(Map<TopicLane, Optional<Long>> from) {
        return stream.assign(TopicLane.partitions(from.keySet()))
                .compose(v -> bounds(stream, from.keySet()))
                .compose(bounds -> seek(from, bounds))
                .map(v -> {
                    dispatcher.poll();
                    return this;
                })
                .recover(failure -> stream.close().transform(closed -> Future.failedFuture(failure)));
    }

    /** Returns a future that succeeds once all records that existed at startup have been handled. */
    public Future<Void> caughtUp() {
        return caughtUp.future();
    }

    /**
     * Registers a listener that is told which lanes are fully processed. The listener is called after each poll and at
     * least once per second. It receives the lanes that had no unprocessed records, and the time at which they had
     * none.
     *
     * <p>This information comes from the consumer's last fetch, not from a new query to the brokers. A lane whose
     * broker is unreachable can therefore look fully processed although it has new records.
     */
    public void onProgress(BiConsumer<Set<TopicLane>, Instant> listener) {
        progressListener = Optional.of(listener);
    }

    /** Returns the current end offsets of these lanes. */
    public Future<Map<TopicLane, Long>> ends(Set<TopicLane> lanes) {
        return EventLog.runOn(context, () -> stream.endOffsets(TopicLane.partitions(lanes)))
                .map(ends ->
                        lanes.stream().collect(Collectors.toMap(lane -> lane, lane -> ends.get(lane.partition()))));
    }

    /** Returns the lanes in which all records before the given offsets have been handled. */
    public Future<Set<TopicLane>> reached(Map<TopicLane, Long> ends) {
        return EventLog.runOn(context, () -> findReached(ends));
    }

    private Future<Set<TopicLane>> findReached(Map<TopicLane, Long> ends) {
        return TopicLane.filter(ends, (lane, end) -> dispatcher.reached(lane.partition(), end));
    }

    /**
     * Handles log truncation, in which Kafka has lost the lane's records from offset {@code from} onward. So that the
     * reader does not wait for the lost records, its catch-up target is lowered to {@code from} if it was higher.
     */
    void onTruncated(TopicLane lane, long from) {
        catchUpTargets.computeIfPresent(lane, (same, end) -> Math.min(end, from));
    }

    /**
     * Returns a future that succeeds when the reader is closed. It fails with {@link PositionsLostException} if Kafka
     * has deleted records that the reader has not read yet.
     */
    public Future<Void> ended() {
        return ended.future();
    }

    /**
     * Makes the process exit if Kafka loses this reader's position. Call it for a reader without which the program
     * cannot work, if the program rebuilds that reader's state at startup.
     */
    public void exitIfPositionIsLost() {
        ended().onFailure(lost -> FatalErrorHandler.escalate(
                new Error("Kafka no longer has this program's read position; the program must be restarted", lost)));
    }

    /** Stops dispatching, waits for work in progress, and closes the reader. */
    public Future<Void> close() {
        return EventLog.runOn(context, () -> dispatcher.drain().eventually(stream::close))
                .onComplete(
                        v -> end(new IllegalStateException("the event reader was closed before it finished reading")));
    }

    static Future<Map<TopicLane, OffsetRange>> bounds(KafkaReadStream<?, ?> stream, Set<TopicLane> lanes) {
        Set<TopicPartition> partitions = TopicLane.partitions(lanes);
        return stream.beginningOffsets(partitions)
                .compose(first -> stream.endOffsets(partitions)
                        .map(end -> partitions.stream()
                                .collect(Collectors.toMap(
                                        TopicLane::of, lane -> new OffsetRange(first.get(lane), end.get(lane))))));
    }

    /**
     * Finds the timestamp of each lane's oldest record. It asks Kafka for the first record whose timestamp is zero or
     * later.
     */
    static Future<Map<TopicLane, Instant>> oldestTimestamps(KafkaReadStream<?, ?> stream, Set<TopicLane> lanes) {
        return stream.offsetsForTimes(
                        TopicLane.partitions(lanes).stream().collect(Collectors.toMap(lane -> lane, lane -> 0L)))
                .map(oldest -> {
                    Map<TopicLane, Instant> timestamps = new HashMap<>();
                    oldest.forEach((lane, record) -> {
                        if (record != null) {
                            timestamps.put(TopicLane.of(lane), Instant.ofEpochMilli(record.timestamp()));
                        }
                    });
                    return timestamps;
                });
    }

    static Future<Map<TopicLane, Long>> offsetsAfter(KafkaReadStream<?, ?> stream, Set<TopicLane> lanes, Instant time) {
        Map<TopicPartition, Long> since = TopicLane.partitions(lanes).stream()
                .collect(Collectors.toMap(lane -> lane, lane -> time.toEpochMilli() + 1));
        return stream.endOffsets(since.keySet())
                .compose(ends -> stream.offsetsForTimes(since).map(later -> {
                    Map<TopicLane, Long> after = new HashMap<>();
                    ends.forEach((lane, end) -> after.put(
                            TopicLane.of(lane),
                            later.get(lane) == null ? end : later.get(lane).offset()));
                    return after;
                }));
    }

    private Future<Void> seek(Map<TopicLane, Optional<Long>> from, Map<TopicLane, OffsetRange> bounds) {
        Map<TopicLane, Long> lost = new HashMap<>();
        Map<TopicPartition, Long> starts = new HashMap<>();
        bounds.forEach((lane, bound) -> {
            long start = from.get(lane).orElse(bound.oldest());
            starts.put(lane.partition(), start);
            if (start < bound.oldest() || start > bound.end()) {
                lost.put(lane, bound.oldest());
            }
            if (start < bound.end()) {
                catchUpTargets.put(lane, bound.end());
            }
        });
        if (!lost.isEmpty()) {
            return Future.failedFuture(new PositionsLostException(lost));
        }
        if (catchUpTargets.isEmpty()) {
            caughtUp.complete();
        }
        List<Future<Void>> seeks = starts.entrySet().stream()
                .map(entry -> stream.seek(entry.getKey(), (long) entry.getValue()))
                .toList();
        return Future.all(seeks).mapEmpty();
    }

    private void reportProgress(BiConsumer<Set<TopicLane>, Instant> listener) {
        EventDecodingConsumer.CaughtUpLanes current = kafka.caughtUpLanes();
        listener.accept(
                current.lanes().stream()
                        .filter(dispatcher::isIdle)
                        .map(TopicLane::of)
                        .collect(Collectors.toSet()),
                current.time());
    }

    private Future<Void> checkProgress() {
        progressListener.ifPresent(this::reportProgress);
        return findReached(catchUpTargets).map(reached -> {
            catchUpTargets.keySet().removeAll(reached);
            if (catchUpTargets.isEmpty()) {
                caughtUp.tryComplete();
            }
            return null;
        });
    }

    private boolean closeIfFatal(Throwable failure) {
        if (!(failure instanceof InvalidOffsetException lost)) {
            return false;
        }
        LOG.atWarn().setCause(lost).log("stopped reading, because Kafka no longer has the reader's position");
        bounds(stream, lost.partitions().stream().map(TopicLane::of).collect(Collectors.toSet()))
                .map(bounds -> bounds.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().oldest())))
                .otherwise(Map.of())
                .onSuccess(oldest -> {
                    end(new PositionsLostException(oldest));
                    close();
                });
        return true;
    }

    private void end(RuntimeException failure) {
        caughtUp.tryFail(failure);
        if (failure instanceof PositionsLostException) {
            ended.tryFail(failure);
        } else {
            ended.tryComplete();
        }
    }
}
