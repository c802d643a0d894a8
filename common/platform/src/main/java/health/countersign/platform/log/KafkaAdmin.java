package health.countersign.platform.log;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Wraps Kafka's admin client and delivers results on a Vert.x context. The Vert.x admin client is not used, because it
 * cannot create a topic with the brokers' default replication factor.
 */
public record KafkaAdmin(Admin client, Context context) {
    private static final int MAX_RETRIES = 150;
    private static final long RETRY_MILLIS = 200;

    /** Opens an admin client, which the caller must close. */
    public static Future<KafkaAdmin> open(Vertx vertx, KafkaSettings settings) {
        Context context = vertx.getOrCreateContext();
        return context.executeBlocking(() -> new KafkaAdmin(Admin.create(settings.common()), context), false);
    }

    /** Opens an admin client for this work and closes it afterwards. */
    public static <T> Future<T> with(Vertx vertx, KafkaSettings settings, Function<KafkaAdmin, Future<T>> work) {
        return open(vertx, settings)
                .compose(admin -> work.apply(admin)
                        .eventually(() -> vertx.executeBlocking(() -> {
                            admin.client.close();
                            return null;
                        })));
    }

    /**
     * Runs a request on the Kafka admin client. If the request fails, the future fails with the underlying cause. Kafka
     * wraps some failures in another exception, and this method removes that wrapper so that callers see all failures
     * in the same form.
     */
    public <T> Future<T> call(Function<Admin, KafkaFuture<T>> request) {
        return Future.fromCompletionStage(request.apply(client).toCompletionStage(), context)
                .recover(failure ->
                        Future.failedFuture(failure instanceof CompletionException ? failure.getCause() : failure));
    }

    /**
     * Repeats a request for up to 30 seconds while its topic is unknown or has no leader. Brokers learn of a new topic
     * only after its creation was acknowledged.
     */
    public <T> Future<T> retryWhileTopicIsNew(Supplier<Future<T>> request) {
        return retry(request, MAX_RETRIES);
    }

    private <T> Future<T> retry(Supplier<Future<T>> request, int retries) {
        return request.get().recover(failure -> {
            boolean isNew = failure instanceof UnknownTopicOrPartitionException
                    || failure instanceof LeaderNotAvailableException;
            return isNew && retries > 0
                    ? context.owner()
                            .timer(RETRY_MILLIS, TimeUnit.MILLISECONDS)
                            .compose(v -> retry(request, retries - 1))
                    : Future.failedFuture(failure);
        });
    }
}
