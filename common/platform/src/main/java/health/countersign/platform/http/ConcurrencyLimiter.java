package health.countersign.platform.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/**
 * Limits the total weight of the asynchronous tasks that run at once. Further tasks wait in order of arrival, and are
 * dropped if their callers stop waiting. A task that has started is never interrupted, so some work completes under any
 * load. Confined to one event loop.
 */
public final class ConcurrencyLimiter {
    private final int capacity;
    private final Deque<Task> waiting = new ArrayDeque<>();
    private int used;
    private boolean starting;

    private record Task(int weight, Runnable start) {}

    public ConcurrencyLimiter(int capacity) {
        this.capacity = capacity;
    }

    /** Runs a task with the weight 1. */
    public <T> Future<T> run(Cancellation cancellation, Supplier<Future<T>> task) {
        return run(1, cancellation, task);
    }

    /**
     * Runs a task as soon as it fits. The future fails with 503 if the task had to wait, and was cancelled before its
     * turn.
     *
     * @param weight the task's share of the capacity; a task that exceeds the capacity runs alone
     */
    public <T> Future<T> run(int weight, Cancellation cancellation, Supplier<Future<T>> task) {
        int share = Math.min(weight, capacity);
        Cancellation beforeStart = waiting.isEmpty() && fits(share) ? Cancellation.NEVER : cancellation;
        Promise<T> result = Promise.promise();
        waiting.add(new Task(
                share,
                () -> Future.succeededFuture()
                        .compose(v -> {
                            beforeStart.check();
                            return task.get();
                        })
                        .onComplete(outcome -> {
                            used -= share;
                            startWaitingTasks();
                            result.handle(outcome);
                        })));
        startWaitingTasks();
        return result.future();
    }

    private boolean fits(int weight) {
        return weight <= capacity - used;
    }

    /** Uses a loop, because recursion would overflow the stack if many tasks in a row are dropped. */
    private void startWaitingTasks() {
        if (starting) {
            return;
        }
        starting = true;
        try {
            while (!waiting.isEmpty() && fits(waiting.element().weight())) {
                Task next = waiting.remove();
                used += next.weight();
                next.start().run();
            }
        } finally {
            starting = false;
        }
    }
}
