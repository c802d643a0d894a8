package health.countersign.platform;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Schedules periodic tasks, and cancels them together. Confined to one event loop. */
public final class PeriodicTaskScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTaskScheduler.class);

    private final Vertx vertx;
    private final List<Long> timers = new ArrayList<>();

    public PeriodicTaskScheduler(Vertx vertx) {
        this.vertx = vertx;
    }

    /**
     * Runs a task at a fixed interval, and skips a run if the previous one is still in progress.
     *
     * @param task a verb phrase that describes the task. If the task fails, the log message is "failed to" followed by
     *     this phrase.
     */
    public void every(Duration interval, String task, Supplier<Future<?>> action) {
        AtomicReference<Future<?>> last = new AtomicReference<>(Future.succeededFuture());
        every(interval, () -> {
            if (last.get().isComplete()) {
                last.set(action.get().onFailure(failure -> logFailure(task, failure)));
            }
        });
    }

    /** Runs an action at a fixed interval. The action must handle its own failures and any overlap between its runs. */
    public void every(Duration interval, Runnable action) {
        timers.add(vertx.setPeriodic(interval.toMillis(), tick -> action.run()));
    }

    /** Logs a failed task. Only the exception type is logged, because its message may contain patient data. */
    public static void logFailure(String task, Throwable failure) {
        LOG.atWarn().addKeyValue("failure", failure.getClass().getSimpleName()).log("failed to " + task + "; retrying");
    }

    public void stop() {
        timers.forEach(vertx::cancelTimer);
    }
}
