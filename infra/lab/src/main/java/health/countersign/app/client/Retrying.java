package health.countersign.app.client;

import health.countersign.client.Retry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Sends a request again while the service says that it may succeed later, or does not answer. */
public final class Retrying {
    private final Retry retry;

    /** @param patienceNanos how long to try; the last answer counts then, whatever it is */
    public Retrying(Vertx vertx, long patienceNanos) {
        this.retry = new Retry(vertx, Duration.ofNanos(patienceNanos));
    }

    /** The first answer that is not to be tried again. */
    public Future<Reply> send(Supplier<Future<Reply>> request) {
        return send(request, Reply::isRetryable);
    }

    /** The same for what must be there, although the service asked may not have heard of it yet. */
    public Future<Reply> sendUntilThere(Supplier<Future<Reply>> request) {
        return send(request, reply -> reply.isRetryable() || reply.isNotFound());
    }

    /** The same, but a change that is refused because too many come at once is not sent again. */
    public Future<Reply> sendUnlessTooMany(Supplier<Future<Reply>> request) {
        return send(request, reply -> reply.isRetryable() && !reply.isOneOfTooMany());
    }

    private Future<Reply> send(Supplier<Future<Reply>> request, Predicate<Reply> worthAnotherTry) {
        return retry.send(
                request,
                reply ->
                        !reply.isDone() && worthAnotherTry.test(reply) ? Optional.of(Duration.ZERO) : Optional.empty());
    }
}
