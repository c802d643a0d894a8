package health.countersign.fhirapi.bulk;

import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.bulk.RemovedResourceLog;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the log of removed resources on or off together with the bulk export, and deletes its expired rows.
 *
 * @param enabled whether the bulk export is turned on
 */
public record RemovalLogMaintenance(StoreExecutor store, InstantSource clock, boolean enabled) {
    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final Logger LOG = LoggerFactory.getLogger(RemovalLogMaintenance.class);

    /** Applies the setting, and repeats that every hour for as long as the service runs. */
    public void start() {
        run().onFailure(failure -> LOG.atWarn()
                        .addKeyValue("cause", failure.getMessage())
                        .log("failed to maintain the log of removed resources; retrying in one hour"))
                .transform(done -> store.delay(INTERVAL.toMillis()))
                .onSuccess(v -> start());
    }

    /** Applies the setting once. */
    Future<Void> run() {
        if (enabled) {
            return store.update(session -> {
                RemovedResourceLog log = new RemovedResourceLog(session);
                log.start();
                log.deleteBefore(clock.millis() - RemovedResourceLog.RETENTION.toMillis());
            });
        }
        return store.read(session -> new RemovedResourceLog(session).started())
                .compose(started -> started.isEmpty()
                        ? Future.succeededFuture()
                        : store.update(session -> new RemovedResourceLog(session).stop()));
    }
}
