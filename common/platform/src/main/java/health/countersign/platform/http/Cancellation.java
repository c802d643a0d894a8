package health.countersign.platform.http;

import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reports whether anyone still waits for the result of some work. Implementations are thread-safe. */
@FunctionalInterface
public interface Cancellation {
    /** The cancellation of work that is always needed. */
    Cancellation NEVER = () -> false;

    boolean isCancelled();

    /** Returns a cancellation that occurs when the client disconnects, or when the request gets a response. */
    static Cancellation of(RoutingContext context) {
        AtomicBoolean ended = new AtomicBoolean(
                context.response().closed() || context.response().ended());
        context.addEndHandler(result -> ended.set(true));
        return ended::get;
    }

    /**
     * Drops work that is no longer needed. Call this method before the work starts.
     *
     * @throws ProblemException 503 if the work is cancelled
     */
    default void check() {
        if (isCancelled()) {
            throw Problems.unavailable(
                    "The service is overloaded, and did not start this work in time. Send the request again.");
        }
    }
}
