package health.countersign.platform.table;

import health.countersign.platform.log.KafkaAdmin;
import health.countersign.platform.log.KafkaSettings;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/**
 * One replica's copy of a table, in memory. Topic, consumer group and transactional id have the table's name: the group
 * elects the leader, and the id shuts out those before it. After any failure the copy is of no more use: close it and
 * open another. Lives on the context that opened it.
 */
public final class SharedTable {
    /** So long an open transaction of a dead leader hides what others wrote after it. */
    private static final int TRANSACTION_MILLIS = 15_000;

    private static final long READ_SECONDS = 120;

    private final Context context;
    private final TableTopic topic;
    private final TableWriter anybody;
    private final TableWriter leader;
    private final NavigableMap<String, byte[]> rows = new TreeMap<>();
    private final NavigableMap<Long, Promise<Void>> awaited = new TreeMap<>();
    private final Promise<Void> elected = Promise.promise();
    private final Promise<Void> ended = Promise.promise();
    private List<Poller> pollers = List.of();
    private Consumer<Set<String>> listener = keys -> {};
    private long position;

    private SharedTable(TableTopic topic, KafkaSettings settings) {
        this.context = topic.admin().context();
        this.topic = topic;
        Map<String, Object> transactional = settings.producer();
        transactional.put("transactional.id", topic.name());
        transactional.put("transaction.timeout.ms", TRANSACTION_MILLIS);
        this.anybody = new TableWriter(context, settings.producer(), topic.name());
        this.leader = new TableWriter(context, transactional, topic.name());
    }

    /** Creates the topic if it is missing, and reads it to its end. */
    public static Future<SharedTable> open(Vertx vertx, KafkaSettings settings, String name) {
        return KafkaAdmin.open(vertx, settings)
                .map(admin -> new SharedTable(new TableTopic(admin, name), settings))
                .compose(table -> table.start(settings)
                        .map(table)
                        .recover(failure -> table.close().transform(closed -> Future.failedFuture(failure))));
    }

    private Future<Void> start(KafkaSettings settings) {
        return topic.create(settings).compose(v -> {
            pollers = List.of(
                    new Poller(context, settings.reader(), this::fromBeginning, this::polled),
                    new Poller(context, settings.consumer(topic.name()), this::stand, (kafka, nothing) -> {}));
            pollers.forEach(poller -> poller.ended().onFailure(this::fail));
            return refresh();
        });
    }

    private void fromBeginning(KafkaConsumer<String, byte[]> kafka) {
        kafka.assign(List.of(topic.partition()));
        kafka.seekToBeginning(List.of(topic.partition()));
    }

    private void polled(KafkaConsumer<String, byte[]> kafka, ConsumerRecords<String, byte[]> records) {
        Map<String, Optional<byte[]>> changes = new LinkedHashMap<>();
        records.forEach(record -> changes.put(String.valueOf(record.key()), Optional.ofNullable(record.value())));
        long next = kafka.position(topic.partition());
        context.runOnContext(v -> apply(changes, next));
    }

    private void apply(Map<String, Optional<byte[]>> changes, long next) {
        changes.forEach((key, value) -> value.ifPresentOrElse(bytes -> rows.put(key, bytes), () -> rows.remove(key)));
        position = next;
        listener.accept(changes.keySet());
        while (!awaited.isEmpty() && awaited.firstKey() <= next) {
            awaited.pollFirstEntry().getValue().complete();
        }
    }

    /** Whoever is assigned the partition leads; this consumer reads nothing. */
    private void stand(KafkaConsumer<String, byte[]> kafka) {
        kafka.subscribe(List.of(topic.name()), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                kafka.pause(partitions);
                if (partitions.contains(topic.partition())) {
                    context.runOnContext(v -> elected.tryComplete());
                }
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                if (partitions.contains(topic.partition())) {
                    context.runOnContext(v -> fail(new IllegalStateException("this replica is no longer the leader")));
                }
            }
        });
    }

    /** What was read so far; the values are not to be changed. */
    public NavigableMap<String, byte[]> rows() {
        return Collections.unmodifiableNavigableMap(rows);
    }

    /** Tells the keys that were written or removed, whenever some were read. */
    public void listen(Consumer<Set<String>> changed) {
        listener = changed;
    }

    /** Succeeds when everything is read that any replica has written until now. */
    public Future<Void> refresh() {
        return guarded(topic.end().compose(this::reach).timeout(READ_SECONDS, TimeUnit.SECONDS));
    }

    private Future<Void> reach(long end) {
        if (ended.future().isComplete()) {
            return ended.future();
        }
        return position >= end
                ? Future.succeededFuture()
                : awaited.computeIfAbsent(end, offset -> Promise.promise()).future();
    }

    /** Writes a key, or removes it, as any replica may; succeeds when that is durable and read. */
    public Future<Void> put(String key, Optional<byte[]> value) {
        return guarded(anybody.put(key, value)).compose(v -> refresh());
    }

    /** Succeeds when this replica leads and has read all that those before it wrote. Call it once. */
    public Future<Void> lead() {
        return elected.future().compose(v -> guarded(leader.fence())).compose(v -> refresh());
    }

    /** Writes and removes keys as the leader, all or none; fails if there has been another leader since. */
    public Future<Void> commit(Map<String, Optional<byte[]>> changes) {
        return guarded(leader.commit(changes));
    }

    /** Fails when this copy is of no more use, with the reason. */
    public Future<Void> ended() {
        return ended.future();
    }

    private Future<Void> guarded(Future<Void> work) {
        return work.onFailure(this::fail)
                .recover(failure -> Future.failedFuture(new TableUnavailableException(failure)));
    }

    private void fail(Throwable failure) {
        ended.tryFail(failure);
        while (!awaited.isEmpty()) {
            awaited.pollFirstEntry().getValue().fail(failure);
        }
    }

    /** Leaves the group, so that another replica leads at once. */
    public Future<Void> close() {
        fail(new IllegalStateException("the table is closed"));
        return Future.join(pollers.stream().map(Poller::close).toList())
                .compose(v -> context.executeBlocking(
                        () -> {
                            anybody.close();
                            leader.close();
                            topic.admin().client().close(Duration.ZERO);
                            return null;
                        },
                        false));
    }
}
