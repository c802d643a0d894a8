package health.countersign.app.console;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Tells the user what a command is waiting for, whenever none of its waits has ended for 30 seconds. Thread-safe.
 *
 * <pre>{@code
 * try (StallMonitor.Wait wait = console.stalls().waitFor("hospital-a to commit a change")) {
 *     ...
 * }
 * }</pre>
 */
public final class StallMonitor {
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final int MAX_LISTED = 5;

    private final Consumer<String> lines;
    private final LongSupplier nanoTime;
    private final Consumer<Runnable> scheduler;
    private final Set<Wait> waits = new LinkedHashSet<>();
    private long progressAt;
    private long reportedAt;
    private boolean scheduled;

    /**
     * Creates a monitor.
     *
     * @param nanoTime a monotonic clock in nanoseconds, such as {@link System#nanoTime}
     * @param scheduler runs a task once, after a short delay
     */
    public StallMonitor(Consumer<String> lines, LongSupplier nanoTime, Consumer<Runnable> scheduler) {
        this.lines = lines;
        this.nanoTime = nanoTime;
        this.scheduler = scheduler;
    }

    /** Creates a monitor that checks once a second, on a daemon thread. */
    static StallMonitor of(Consumer<String> lines) {
        Executor delayed = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);
        return new StallMonitor(lines, System::nanoTime, delayed::execute);
    }

    /** One thing that the command is waiting for. Closing it counts as progress. */
    public final class Wait implements AutoCloseable {
        private final String goal;
        private volatile String cause = "";

        private Wait(String goal) {
            this.goal = goal;
        }

        /** Sets the latest known cause of the delay. */
        public void explain(String latestCause) {
            cause = latestCause;
        }

        @Override
        public void close() {
            end(this);
        }

        private String describe() {
            return "waiting for " + goal + (cause.isEmpty() ? "" : ": " + cause);
        }
    }

    /**
     * Starts a wait.
     *
     * @param goal completes the phrase "waiting for", and names the organization or service that must act
     */
    public synchronized Wait waitFor(String goal) {
        if (waits.isEmpty()) {
            recordProgress();
        }
        Wait wait = new Wait(goal);
        waits.add(wait);
        if (!scheduled) {
            scheduled = true;
            scheduler.accept(this::check);
        }
        return wait;
    }

    /** Runs a blocking task as one wait; see {@link #waitFor}. */
    public <T> T during(String goal, Callable<T> task) throws Exception {
        Wait wait = waitFor(goal);
        try (wait) {
            return task.call();
        }
    }

    private synchronized void end(Wait wait) {
        waits.remove(wait);
        recordProgress();
    }

    private void recordProgress() {
        progressAt = nanoTime.getAsLong();
        reportedAt = progressAt;
    }

    private synchronized void check() {
        scheduled = !waits.isEmpty();
        if (!scheduled) {
            return;
        }
        long now = nanoTime.getAsLong();
        if (now - reportedAt >= INTERVAL.toNanos()) {
            reportedAt = now;
            lines.accept("no progress for %d s"
                    .formatted(Duration.ofNanos(now - progressAt).toSeconds()));
            waits.stream().limit(MAX_LISTED).forEach(wait -> lines.accept("  " + wait.describe()));
            if (waits.size() > MAX_LISTED) {
                lines.accept("  and for %,d more requests".formatted(waits.size() - MAX_LISTED));
            }
        }
        scheduler.accept(this::check);
    }
}
