package health.countersign.platform.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Kafka consumer that delays its polls, so that each poll returns more records. Larger polls are more efficient,
 * because every poll has a fixed cost. Without the delay, a broker would respond as soon as it has a single record.
 *
 * <p>Under load, the delay is the configured poll interval. After an idle period, there is no delay.
 */
public class DelayedPollConsumer<K, V> extends KafkaConsumer<K, V> {
    /**
     * The timeout of a second fetch in each poll. Kafka's client sent the first one before the delay, so it has only
     * the earliest record that arrived since. The second fetch gets the others.
     */
    private static final Duration FOLLOW_UP_TIMEOUT = Duration.ofMillis(5);

    private static final int TARGET_BYTES = 1024 * 1024;
    private static final Logger LOG = LoggerFactory.getLogger(DelayedPollConsumer.class);

    private final long interval;
    private final Map<TopicPartition, List<ConsumerRecord<K, V>>> buffered = new HashMap<>();
    private final Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
    private long nextPollNanos = System.nanoTime();
    private RuntimeException failure;
    private Optional<Consumer<Map<TopicPartition, Long>>> truncationListener = Optional.empty();

    /**
     * Creates a consumer.
     *
     * @param interval the minimum time between two polls that return records
     */
    public DelayedPollConsumer(
            Map<String, Object> config, Deserializer<K> keys, Deserializer<V> values, Duration interval) {
        super(config, keys, values);
        this.interval = interval.toNanos();
    }

    /**
     * Enables recovery from log truncation, in which a partition loses its latest records, for example after a broker's
     * power failure. With recovery enabled, the consumer resumes at the new end of the partition. Without it, the next
     * poll fails.
     *
     * <p>This method has an effect only if {@code auto.offset.reset} is {@code none}. With any other value, Kafka's
     * client moves the position back and does not report the truncation.
     *
     * @param listener a callback that runs on the polling thread. It receives a map from each truncated partition to
     *     the first offset that was lost.
     */
    void resumeAfterTruncation(Consumer<Map<TopicPartition, Long>> listener) {
        truncationListener = Optional.of(listener);
    }

    @Override
    public ConsumerRecords<K, V> poll(Duration timeout) {
        if (failure != null) {
            RuntimeException before = failure;
            failure = null;
            throw before;
        }
        long now = System.nanoTime();
        long pause = Math.min(Math.max(0, nextPollNanos - now), timeout.toNanos());
        pauseUntil(now + pause);
        ConsumerRecords<K, V> first = fetch(timeout.minusNanos(pause));
        if (first.isEmpty()) {
            return first;
        }
        add(first);
        if (bytes() < TARGET_BYTES) {
            pollMore();
        }
        nextPollNanos = System.nanoTime() + (bytes() < TARGET_BYTES ? interval : 0);
        ConsumerRecords<K, V> all = new ConsumerRecords<>(Map.copyOf(buffered), Map.copyOf(next));
        buffered.clear();
        next.clear();
        return all;
    }

    private ConsumerRecords<K, V> fetch(Duration timeout) {
        try {
            return super.poll(timeout);
        } catch (LogTruncationException lost) {
            Map<TopicPartition, OffsetAndMetadata> ends = lost.divergentOffsets();
            if (truncationListener.isEmpty() || !ends.keySet().containsAll(lost.partitions())) {
                throw lost;
            }
            ends.forEach(this::seek);
            Map<TopicPartition, Long> from = new HashMap<>();
            ends.forEach((partition, end) -> from.put(partition, end.offset()));
            LOG.atWarn()
                    .addKeyValue("from", from)
                    .log("detected log truncation in Kafka; resuming from the truncation offset");
            truncationListener.get().accept(from);
            return ConsumerRecords.empty();
        }
    }

    private void pauseUntil(long until) {
        long left = until - System.nanoTime();
        while (left > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(this, left);
            left = until - System.nanoTime();
        }
    }

    /**
     * Polls for more records to add to the buffer. If this poll fails, the failure is not reported until the next poll,
     * so that the records already in the buffer are not lost.
     */
    private void pollMore() {
        try {
            add(fetch(FOLLOW_UP_TIMEOUT));
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    private void add(ConsumerRecords<K, V> records) {
        for (TopicPartition partition : records.partitions()) {
            buffered.computeIfAbsent(partition, first -> new ArrayList<>()).addAll(records.records(partition));
        }
        next.putAll(records.nextOffsets());
    }

    private long bytes() {
        return buffered.values().stream()
                .flatMap(List::stream)
                .mapToLong(ConsumerRecord::serializedValueSize)
                .sum();
    }

    @Override
    public void subscribe(Collection<String> topics, ConsumerRebalanceListener listener) {
        super.subscribe(topics, new BufferResetListener(listener));
    }

    @Override
    public void subscribe(Pattern topics, ConsumerRebalanceListener listener) {
        super.subscribe(topics, new BufferResetListener(listener));
    }

    /**
     * Discards the buffered records of the given partitions, because the partitions may move to another consumer in the
     * group. The new owner of a partition will read its records again.
     */
    protected void discard(Collection<TopicPartition> partitions) {
        buffered.keySet().removeAll(partitions);
        next.keySet().removeAll(partitions);
    }

    /**
     * A rebalance listener that discards the buffered records of revoked or lost partitions. It then delegates to the
     * listener that was passed to {@code subscribe}.
     */
    private final class BufferResetListener implements ConsumerRebalanceListener {
        private final ConsumerRebalanceListener listener;

        BufferResetListener(ConsumerRebalanceListener listener) {
            this.listener = listener;
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            discard(partitions);
            listener.onPartitionsRevoked(partitions);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            discard(partitions);
            listener.onPartitionsLost(partitions);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            listener.onPartitionsAssigned(partitions);
        }
    }
}
