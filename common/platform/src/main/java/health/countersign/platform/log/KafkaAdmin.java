package health.countersign.platform.log;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;

/** Kafka's own admin client, with results on a context: that of Vert.x cannot leave the replicas to the brokers. */
public record KafkaAdmin(Admin client, Context context) {
    /** Its caller closes it. */
    public static Future<KafkaAdmin> open(Vertx vertx, KafkaSettings settings) {
        Context context = vertx.getOrCreateContext();
        return context.executeBlocking(() -> new KafkaAdmin(Admin.create(settings.common()), context), false);
    }

    /** Opens one for this work alone. */
    public static <T> Future<T> with(Vertx vertx, KafkaSettings settings, Function<KafkaAdmin, Future<T>> work) {
        return open(vertx, settings)
                .compose(admin -> work.apply(admin)
                        .eventually(() -> vertx.executeBlocking(() -> {
                            admin.client.close();
                            return null;
                        })));
    }

    /** Fails with the cause itself: Kafka wraps it, but not always. */
    public <T> Future<T> ask(Function<Admin, KafkaFuture<T>> request) {
        return Future.fromCompletionStage(request.apply(client).toCompletionStage(), context)
                .recover(failure ->
                        Future.failedFuture(failure instanceof CompletionException ? failure.getCause() : failure));
    }
}
