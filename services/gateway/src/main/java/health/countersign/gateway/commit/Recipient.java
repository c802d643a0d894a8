package health.countersign.gateway.commit;

import io.vertx.core.Future;
import java.time.Instant;
import java.util.concurrent.Callable;

/** The organization whose own systems receive a change, and the resources with which the change is evaluated. */
public interface Recipient {
    /** Returns the id of the organization, or of the site that the gateway serves. */
    String organization();

    Instant now();

    /** Runs a computation that is too long for the event loop, such as reconciling a long medication list. */
    <T> Future<T> compute(Callable<T> work);
}
