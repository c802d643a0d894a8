package health.countersign.lab.sharedlog;

import health.countersign.platform.log.EventDecodingConsumer;
import health.countersign.platform.log.RawAndDecodedRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * A Kafka consumer that takes the newest records from a process-wide cache and fetches only older ones from Kafka.
 * While the cache supplies a partition's records, this consumer pauses that partition. The partition stays assigned, so
 * the consumer group is unaffected.
 */
final class SharedCacheConsumer extends EventDecodingConsumer {
    /**
     * The maximum time between polls of Kafka while records come from the cache. Without these polls, the consumer
     * would notice a rebalance late.
     */
    private static final Duration MAX_POLL_GAP = Duration.ofMillis(500);
    /**
     * The timeout for polling Kafka for lanes that are not in the shared cache. The timeout is short, because this
     * consumer cannot deliver cached records while it waits for the poll.
     */
    private static final Duration FETCH_TIMEOUT = Duration.ofMillis(50);

    private final SharedFetchCache cache;
    private final Semaphore signal = new Semaphore(0);
    /**
     * The lanes whose records come from the shared cache instead of from Kafka. The key is the lane's partition, and
     * the value is the next offset to read.
     */
    private final Map<TopicPartition, OffsetAndMetadata> cachedLanes = new HashMap<>();
    /** Lanes that the caller has paused. */
    private final Set<TopicPartition> pausedByCaller = new HashSet<>();

    private long lastPoll = System.nanoTime() - MAX_POLL_GAP.toNanos();
    private volatile boolean woken;

    SharedCacheConsumer(Map<String, Object> config, Duration gather, SharedFetchCache cache) {
        super(config, gather);
        this.cache = cache;
    }

    @Override
    protected ConsumerRecords<String, RawAndDecodedRecord.Decoded> pollRecords(Duration timeout) {
        long until = System.nanoTime() + timeout.toNanos();
        while (true) {
            signal.drainPermits();
            ConsumerRecords<String, RawAndDecodedRecord.Decoded> cached = readFromCache();
            if (!cached.isEmpty()) {
                return cached;
            }
            Duration left = Duration.ofNanos(Math.max(0, until - System.nanoTime()));
            boolean mustFetch = needsFetch();
            if (mustFetch || woken || System.nanoTime() - lastPoll >= MAX_POLL_GAP.toNanos()) {
                ConsumerRecords<String, RawAndDecodedRecord.Decoded> fetched =
                        super.pollRecords(mustFetch ? fetchTimeout(left) : Duration.ZERO);
                lastPoll = System.nanoTime();
                woken = false;
                switchToCache();
                if (!fetched.isEmpty()) {
                    return fetched;
                }
            }
            if (left.isZero()) {
                return ConsumerRecords.empty();
            }
            if (!needsFetch() && !pause(left)) {
                return ConsumerRecords.empty();
            }
        }
    }

    @Override
    protected boolean isAtEnd(TopicPartition lane) {
        OffsetAndMetadata next = cachedLanes.get(lane);
        return next == null
                ? super.isAtEnd(lane)
                : cache.readFrom(lane, next.offset())
                        .filter(result -> result.records().isEmpty())
                        .isPresent();
    }

    private Duration fetchTimeout(Duration left) {
        return cachedLanes.isEmpty() || left.compareTo(FETCH_TIMEOUT) < 0 ? left : FETCH_TIMEOUT;
    }

    private boolean pause(Duration left) {
        try {
            boolean _ = signal.tryAcquire(Math.min(left.toNanos(), MAX_POLL_GAP.toNanos()), TimeUnit.NANOSECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Returns whether this consumer must poll Kafka itself. That is the case if it has no assigned lanes yet, or if the
     * shared cache does not serve all of them.
     */
    private boolean needsFetch() {
        Set<TopicPartition> own = assignment();
        return own.isEmpty()
                || own.stream().anyMatch(lane -> !cachedLanes.containsKey(lane) && !pausedByCaller.contains(lane));
    }

    private ConsumerRecords<String, RawAndDecodedRecord.Decoded> readFromCache() {
        Map<TopicPartition, List<ConsumerRecord<String, RawAndDecodedRecord.Decoded>>> records = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        for (TopicPartition lane : List.copyOf(cachedLanes.keySet())) {
            if (pausedByCaller.contains(lane)) {
                continue;
            }
            OffsetAndMetadata before = cachedLanes.get(lane);
            Optional<SharedFetchCache.FetchResult> result = cache.readFrom(lane, before.offset());
            if (result.isEmpty()) {
                switchToKafka(List.of(lane));
                continue;
            }
            List<ConsumerRecord<String, RawAndDecodedRecord.Decoded>> cached =
                    result.get().records();
            Optional<Integer> epoch = cached.isEmpty()
                    ? before.leaderEpoch()
                    : cached.get(cached.size() - 1).leaderEpoch();
            cachedLanes.put(lane, new OffsetAndMetadata(result.get().next(), epoch, ""));
            if (!cached.isEmpty()) {
                records.put(lane, cached);
                next.put(lane, cachedLanes.get(lane));
            }
        }
        return records.isEmpty() ? ConsumerRecords.empty() : new ConsumerRecords<>(records, next);
    }

    /**
     * Switches each lane to the shared cache if the cache covers the lane's current offset. This consumer then stops
     * fetching that lane from Kafka.
     */
    private void switchToCache() {
        Set<TopicPartition> lanes = assignment();
        if (!cache.subscribe(signal, lanes)) {
            return;
        }
        for (TopicPartition lane : lanes) {
            if (!cachedLanes.containsKey(lane)) {
                knownPosition(lane)
                        .filter(next -> cache.readFrom(lane, next).isPresent())
                        .ifPresent(next -> {
                            super.pause(List.of(lane));
                            cachedLanes.put(lane, new OffsetAndMetadata(next));
                        });
            }
        }
    }

    private Optional<Long> knownPosition(TopicPartition lane) {
        try {
            return Optional.of(super.position(lane, Duration.ZERO));
        } catch (TimeoutException notYet) {
            return Optional.empty();
        }
    }

    private void switchToKafka(Collection<TopicPartition> lanes) {
        for (TopicPartition lane : lanes) {
            OffsetAndMetadata next = cachedLanes.remove(lane);
            if (next != null) {
                super.seek(lane, next);
                if (!pausedByCaller.contains(lane)) {
                    super.resume(List.of(lane));
                }
            }
        }
    }

    @Override
    public void seek(TopicPartition lane, long offset) {
        switchToKafka(List.of(lane));
        super.seek(lane, offset);
    }

    @Override
    public void seek(TopicPartition lane, OffsetAndMetadata next) {
        switchToKafka(List.of(lane));
        super.seek(lane, next);
    }

    @Override
    public long position(TopicPartition lane) {
        OffsetAndMetadata next = cachedLanes.get(lane);
        return next == null ? super.position(lane) : next.offset();
    }

    @Override
    public void pause(Collection<TopicPartition> lanes) {
        pausedByCaller.addAll(lanes);
        super.pause(lanes);
    }

    @Override
    public void resume(Collection<TopicPartition> lanes) {
        pausedByCaller.removeAll(lanes);
        Set<TopicPartition> own = new HashSet<>(lanes);
        own.removeAll(cachedLanes.keySet());
        super.resume(own);
    }

    @Override
    protected void discard(Collection<TopicPartition> lanes) {
        super.discard(lanes);
        cachedLanes.keySet().removeAll(lanes);
        pausedByCaller.removeAll(lanes);
    }

    @Override
    public void wakeup() {
        super.wakeup();
        woken = true;
        signal.release();
    }

    @Override
    public void close(CloseOptions options) {
        cache.unsubscribe(signal);
        super.close(options);
    }
}
