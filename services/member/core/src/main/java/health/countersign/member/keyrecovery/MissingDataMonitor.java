package health.countersign.member.keyrecovery;

import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.store.entry.MissingDataRepository;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the missing changes and files that recovery has not brought back, for the log, metrics and health checks. */
public final class MissingDataMonitor {
    private static final String MESSAGE =
            "committed changes or attachment files are missing; run 'countersign missing-data' to list the cards";
    private static final Logger LOG = LoggerFactory.getLogger(MissingDataMonitor.class);

    private final StoreExecutor store;
    private final InstantSource clock;
    private volatile long overdue;
    private volatile boolean counted;

    public MissingDataMonitor(StoreExecutor store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Starts counting whenever the database has caught up. Until then, the data may still be in Kafka. */
    public void start(PeriodicTaskScheduler tasks, BooleanSupplier caughtUp) {
        tasks.every(
                Duration.ofSeconds(5),
                "count the missing data",
                () -> caughtUp.getAsBoolean() ? poll() : Future.succeededFuture());
    }

    /** Returns the number of overdue changes and files at the last count. */
    public long overdue() {
        return overdue;
    }

    /** Returns a future that fails if any data is overdue, including data that was overdue before this start. */
    public Future<Void> check() {
        Future<?> known = counted ? Future.succeededFuture() : count(clock.instant());
        return known.compose(v -> overdue == 0 ? Future.succeededFuture() : Future.failedFuture(MESSAGE));
    }

    private Future<?> poll() {
        Instant now = clock.instant();
        return count(now)
                .compose(total -> total.changes() == 0
                        ? Future.succeededFuture()
                        : store.updateDeferred(session -> new MissingDataRepository(session, now).noticeChanges()));
    }

    private Future<MissingDataRepository.Counts> count(Instant now) {
        return store.read(session -> new MissingDataRepository(session, now).total())
                .map(total -> {
                    if (total.overdue() > overdue) {
                        LOG.atError()
                                .addKeyValue("changes", total.changes())
                                .addKeyValue("files", total.files())
                                .log(MESSAGE);
                    }
                    overdue = total.overdue();
                    counted = true;
                    return total;
                });
    }
}
