package health.countersign.member.api;

import health.countersign.platform.PeriodicTaskScheduler;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.function.BooleanSupplier;

/**
 * A part of the member service that has its own routes and background tasks, such as claims or the record page. The
 * server lists the capabilities, and calls the methods in the order in which they are declared here.
 */
public interface Capability {
    /** Mounts the routes that need no bearer token. This method may block. */
    default void mountOpen(Router router) {}

    /**
     * Mounts the other routes. Requests to {@code /v1} and {@code /fhir} reach them only after the caller has been
     * authenticated and the read model is ready. This method may block.
     */
    default void mount(Router router) {}

    /**
     * Mounts the routes that serve one site. They must reach the store only through the given dependencies. The server
     * keeps only the routes that it lists as isolated. This method must not block.
     */
    default void mountForSite(Router router, SharedApiDependencies site) {}

    /** Loads the resources that the routes need. If the future fails, the service does not start. */
    default Future<Void> start(Vertx vertx) {
        return Future.succeededFuture();
    }

    /**
     * Schedules the periodic tasks, once the service follows the ledger and the event log.
     *
     * @param caughtUp returns whether the read model is current
     */
    default void scheduleTasks(PeriodicTaskScheduler scheduler, BooleanSupplier caughtUp) {}

    /**
     * Schedules the periodic tasks that only propose changes, once the service accepts writes. Until then, their work
     * stays queued in the database.
     */
    default void scheduleWriters(PeriodicTaskScheduler scheduler, BooleanSupplier caughtUp) {}

    /** Releases the resources that {@link #start} has loaded. The server cancels the periodic tasks itself. */
    default Future<Void> stop() {
        return Future.succeededFuture();
    }
}
