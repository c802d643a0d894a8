package health.countersign.lab.sharedlog;

import health.countersign.platform.log.EventDecodingConsumer;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.RawAndDecodedRecord;
import health.countersign.platform.operations.FatalErrorHandler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches and decodes the newest Kafka records once for all consumers of this process. Consumers fetch older records
 * from Kafka themselves. The cache is active only while at least two consumers share it. This class is thread-safe.
 */
final class SharedFetchCache {
    private static final Logger LOG = LoggerFactory.getLogger(SharedFetchCache.class);
    private static final int MIN_CONSUMERS = 2;
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    /**
     * The maximum total size of the cached records, in encoded bytes. Decoded records need several times as much
     * memory.
     */
    private static final long TOTAL_BYTES = 16L * 1024 * 1024;
    /**
     * The interval between eviction runs. A record stays in the cache during the first run after its arrival, and is
     * evicted by the second. From then on, consumers must fetch the record directly from Kafka.
     */
    private static final long RETENTION_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The cached records of one lane, covering a contiguous offset range. */
    private static final class Window {
        private final Deque<ConsumerRecord<String, RawAndDecodedRecord.Decoded>> records = new ArrayDeque<>();
        private long first;
        private long next;
        private long old;
        private long bytes;

        Window(long start) {
            first = start;
            next = start;
            old = start;
        }

        /**
         * Appends records to the cache, and evicts the oldest records if the size limit is exceeded.
         *
         * @param end the next offset to read. It is passed explicitly because Kafka transaction markers can occupy
         *     offsets after the last record.
         * @param maxBytes the maximum number of bytes to hold
         */
        void add(List<ConsumerRecord<String, RawAndDecodedRecord.Decoded>> fresh, long end, long maxBytes) {
            for (ConsumerRecord<String, RawAndDecodedRecord.Decoded> record : fresh) {
                records.add(record);
                bytes += size(record);
            }
            while (bytes > maxBytes) {
                evictOldest();
            }
            next = end;
        }

        /** Evicts the records that were already cached when this method was last called. */
        void evictExpired() {
            while (!records.isEmpty() && records.peek().offset() < old) {
                evictOldest();
            }
            old = next;
        }

        private void evictOldest() {
            ConsumerRecord<String, RawAndDecodedRecord.Decoded> oldest = records.remove();
            bytes -= size(oldest);
            first = oldest.offset() + 1;
        }

        private static int size(ConsumerRecord<?, ?> record) {
            return Math.max(0, record.serializedValueSize()) + Math.max(0, record.serializedKeySize());
        }

        Optional<FetchResult> readFrom(long offset) {
            if (offset < first || offset > next) {
                return Optional.empty();
            }
            Deque<ConsumerRecord<String, RawAndDecodedRecord.Decoded>> fresh = new ArrayDeque<>();
            Iterator<ConsumerRecord<String, RawAndDecodedRecord.Decoded>> newestFirst = records.descendingIterator();
            while (newestFirst.hasNext()) {
                ConsumerRecord<String, RawAndDecodedRecord.Decoded> record = newestFirst.next();
                if (record.offset() < offset) {
                    break;
                }
                fresh.addFirst(record);
            }
            return Optional.of(new FetchResult(List.copyOf(fresh), next));
        }
    }

    /**
     * The result of fetching from a lane's partition: the new Kafka records, if any, and the offset from which to fetch
     * next.
     */
    record FetchResult(List<ConsumerRecord<String, RawAndDecodedRecord.Decoded>> records, long next) {}

    private final KafkaSettings settings;
    private final Map<Semaphore, Set<TopicPartition>> consumers = new HashMap<>();
    private final Map<TopicPartition, Window> windows = new HashMap<>();
    private boolean running;
    private long lastEviction = System.nanoTime();

    SharedFetchCache(KafkaSettings settings) {
        this.settings = settings;
    }

    /**
     * Sets the lanes that a consumer subscribes to.
     *
     * @param consumer a semaphore that identifies the consumer. The cache releases this semaphore to signal that one of
     *     the lanes has new records.
     * @return whether the cache is running, which requires at least two subscribed consumers
     */
    synchronized boolean subscribe(Semaphore consumer, Set<TopicPartition> lanes) {
        if (lanes.isEmpty()) {
            consumers.remove(consumer);
        } else {
            consumers.put(consumer, Set.copyOf(lanes));
        }
        if (!running && consumers.size() >= MIN_CONSUMERS) {
            running = true;
            Thread thread = new Thread(this::run, "log-tail");
            thread.setDaemon(true);
            thread.start();
        }
        return running;
    }

    synchronized void unsubscribe(Semaphore consumer) {
        consumers.remove(consumer);
    }

    /** Returns a lane's records from this offset on, or empty if the offset is outside the cached window. */
    synchronized Optional<FetchResult> readFrom(TopicPartition lane, long offset) {
        return Optional.ofNullable(windows.get(lane)).flatMap(window -> window.readFrom(offset));
    }

    private void run() {
        try {
            while (isNeeded()) {
                try (EventDecodingConsumer consumer = new EventDecodingConsumer(settings.reader(), settings.gather())) {
                    read(consumer);
                } catch (RuntimeException e) {
                    LOG.atInfo()
                            .setCause(e)
                            .log("the shared Kafka fetch failed; each consumer now fetches its own records");
                    clear();
                    LockSupport.parkNanos(RETRY_DELAY.toNanos());
                }
            }

        } catch (Error error) {
            stop();
            FatalErrorHandler.escalate(error);
        }
    }

    /**
     * Returns whether the thread that fills the cache should keep running. If fewer than two consumers remain, marks
     * the thread as stopped and returns false. The method is synchronized so that a consumer that subscribes at the
     * same moment either keeps this thread alive or starts a new one.
     */
    private synchronized boolean isNeeded() {
        if (consumers.size() < MIN_CONSUMERS) {
            stop();
        }
        return running;
    }

    private synchronized void stop() {
        running = false;
        clear();
    }

    private synchronized void clear() {
        windows.clear();
        consumers.keySet().forEach(Semaphore::release);
    }

    private void read(EventDecodingConsumer consumer) {
        Set<TopicPartition> lanes = subscribedLanes();
        while (!lanes.isEmpty()) {
            if (!lanes.equals(consumer.assignment())) {
                assign(consumer, lanes);
            }
            ConsumerRecords<String, RawAndDecodedRecord.Decoded> records = consumer.poll(POLL_TIMEOUT);
            add(records, lanes.stream().collect(Collectors.toMap(lane -> lane, consumer::position)));
            lanes = subscribedLanes();
        }
    }

    private synchronized Set<TopicPartition> subscribedLanes() {
        Set<TopicPartition> all = new HashSet<>();
        if (consumers.size() >= MIN_CONSUMERS) {
            consumers.values().forEach(all::addAll);
        }
        return all;
    }

    private void assign(EventDecodingConsumer consumer, Set<TopicPartition> lanes) {
        List<TopicPartition> added = new ArrayList<>(lanes);
        added.removeAll(consumer.assignment());
        consumer.assign(lanes);
        if (!added.isEmpty()) {
            // Skip to the end of the newly assigned partitions. The list must not be empty, because seekToEnd treats an
            // empty list as "all assigned partitions".
            consumer.seekToEnd(added);
        }
        Map<TopicPartition, Window> newWindows =
                added.stream().collect(Collectors.toMap(lane -> lane, lane -> new Window(consumer.position(lane))));
        synchronized (this) {
            windows.keySet().retainAll(lanes);
            windows.putAll(newWindows);
        }
    }

    private synchronized void add(
            ConsumerRecords<String, RawAndDecodedRecord.Decoded> records, Map<TopicPartition, Long> positions) {
        long maxBytes = TOTAL_BYTES / windows.size();
        positions.forEach((lane, next) -> windows.get(lane).add(records.records(lane), next, maxBytes));
        Set<TopicPartition> fresh = records.partitions();
        consumers.forEach((consumer, lanes) -> {
            if (!Collections.disjoint(lanes, fresh)) {
                consumer.release();
            }
        });
        if (System.nanoTime() - lastEviction > RETENTION_NANOS) {
            lastEviction = System.nanoTime();
            windows.values().forEach(Window::evictExpired);
        }
    }
}
