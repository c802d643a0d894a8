package health.countersign.platform.log;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends records to Kafka in call order, using an idempotent producer that waits for acknowledgments from all replicas.
 * Sends run on a dedicated thread, because the Kafka producer blocks while it has no broker metadata.
 *
 * <p>This class replaces the Kafka producer after an authentication failure, because a producer never recovers if
 * authentication fails before it has obtained its producer id.
 */
public final class EventProducer {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);
    private static final long REPLACE_MILLIS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(EventProducer.class);

    private final Vertx vertx;
    private final KafkaSettings settings;
    private final ExecutorService executor =
            Executors.newSingleThreadExecutor(new DefaultThreadFactory("appends", true));
    private Producer<String, byte[]> producer;
    private boolean replacing;
    private boolean closed;

    public EventProducer(Vertx vertx, KafkaSettings settings) {
        this.vertx = vertx;
        this.settings = settings;
        this.producer = open();
    }

    Future<RecordMetadata> send(ProducerRecord<String, byte[]> record) {
        Context context = vertx.getOrCreateContext();
        Promise<RecordMetadata> sent = Promise.promise();
        long enqueuedAt = System.nanoTime();
        Callback callback = (metadata, failure) -> context.runOnContext(v -> {
            if (failure == null) {
                sent.tryComplete(metadata);
            } else {
                sent.tryFail(failure);
            }
        });
        return enqueue(() -> send(record, enqueuedAt, callback))
                ? sent.future().onFailure(this::onFailure)
                : Future.failedFuture(new IllegalStateException("the event log is closed"));
    }

    private synchronized boolean enqueue(Runnable work) {
        if (!closed) {
            executor.execute(work);
        }
        return !closed;
    }

    /**
     * Sends a queued record to Kafka. A record that has been queued for longer than the delivery timeout is not sent,
     * and fails immediately. Otherwise each record that was queued during an outage would block the sending thread for
     * another full timeout.
     */
    // Ignore the future that the Kafka producer returns, because the callback receives the same result.
    @SuppressWarnings("FutureReturnValueIgnored")
    private void send(ProducerRecord<String, byte[]> record, long enqueuedAt, Callback callback) {
        if (System.nanoTime() - enqueuedAt >= settings.deliveryTimeout().toNanos()) {
            callback.onCompletion(
                    null, new TimeoutException("no Kafka broker was available within the delivery timeout"));
            return;
        }
        try {
            current().send(record, callback);
        } catch (RuntimeException e) {
            // Report the exception through the callback, like any other failure. The Kafka producer throws some errors
            // instead of passing them to the callback, for example if it is closed.
            callback.onCompletion(null, e);
        }
    }

    private void onFailure(Throwable failure) {
        LOG.atWarn()
                .addKeyValue("failure", failure.getClass().getSimpleName())
                .log("failed to write a record to Kafka");
        if (failure instanceof AuthenticationException || failure.getCause() instanceof AuthenticationException) {
            scheduleReplacement();
        }
    }

    /** Waits up to three seconds for pending records and then fails the remaining ones. */
    public Future<Void> close() {
        stopAccepting();
        return vertx.<Boolean>executeBlocking(
                        () -> {
                            long startNanos = System.nanoTime();
                            boolean sent = executor.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                            Duration left = CLOSE_TIMEOUT.minusNanos(System.nanoTime() - startNanos);
                            current().close(sent && !left.isNegative() ? left : Duration.ZERO);
                            // Wait for the sending thread to finish. Its queued sends fail immediately, because the
                            // producer is closed.
                            return executor.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                        },
                        false)
                .mapEmpty();
    }

    private synchronized Producer<String, byte[]> current() {
        return producer;
    }

    private synchronized void stopAccepting() {
        closed = true;
        executor.shutdown();
    }

    private synchronized void scheduleReplacement() {
        if (!replacing && !closed) {
            replacing = true;
            vertx.setTimer(REPLACE_MILLIS, timer -> vertx.executeBlocking(this::replace, false));
        }
    }

    private Void replace() {
        Producer<String, byte[]> refused = current();
        synchronized (this) {
            replacing = false;
            if (closed) {
                return null;
            }
            producer = open();
        }
        refused.close(Duration.ZERO);
        return null;
    }

    private Producer<String, byte[]> open() {
        return new KafkaProducer<>(settings.producer(), new StringSerializer(), new ByteArraySerializer());
    }
}
