package health.countersign.claims.check;

import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.check.CheckTaskQueue.CheckTask;
import health.countersign.store.check.CheckTaskQueue.TaskKind;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A periodic task that works through the {@link CheckTaskQueue}. */
public record CheckTaskRunner(CheckDependencies context) {
    private static final int BATCH_SIZE = 50;

    /**
     * Starts the task.
     *
     * @param caughtUp whether the read model is current. An outdated one could lack an erasure, a new registration of
     *     an erased patient, or a posting.
     */
    public void start(PeriodicTaskScheduler periodicTasks, BooleanSupplier caughtUp) {
        periodicTasks.every(
                Duration.ofMillis(500),
                "process checks",
                () -> caughtUp.getAsBoolean() ? runDue() : Future.succeededFuture());
    }

    private Future<Void> runDue() {
        return context.store()
                .read(session -> new CheckTaskQueue(session).due(context.clock().instant(), BATCH_SIZE))
                .compose(due -> due.isEmpty()
                        ? Future.succeededFuture()
                        : SequentialFutures.each(due, this::run).compose(v -> deleteRemains(due)));
    }

    private Future<Void> run(CheckTask task) {
        Future<Void> done = switch (task.kind()) {
            case INDEX -> new CheckIndexer(context).run(task);
            case POST -> context.propose(session -> new AssignmentPoster(context, session, task).run());
            case REDACT -> new CheckRedactor(context).run(task);
            case SCRUB -> Future.succeededFuture();
        };
        return done.recover(failure -> retry(List.of(task), failure));
    }

    /** Rewriting the database files is expensive, so one pass serves all tasks of a batch. */
    private Future<Void> deleteRemains(List<CheckTask> batch) {
        List<CheckTask> scrubs =
                batch.stream().filter(task -> task.kind() == TaskKind.SCRUB).toList();
        return context.files()
                .sweep()
                .compose(v -> scrubs.isEmpty()
                        ? Future.<Void>succeededFuture()
                        : context.store()
                                .scrub()
                                .compose(scrubbed -> context.store()
                                        .update(session -> scrubs.forEach(new CheckTaskQueue(session)::remove))))
                .recover(failure -> retry(scrubs, failure));
    }

    private Future<Void> retry(List<CheckTask> tasks, Throwable failure) {
        PeriodicTaskScheduler.logFailure("process a check", failure);
        return context.store()
                .update(session -> tasks.forEach(task ->
                        new CheckTaskQueue(session).retry(task, context.clock().instant())));
    }
}
