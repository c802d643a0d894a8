package health.countersign.app.submit;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Loads the parts of an import and processes them on worker threads. Groups are processed concurrently, and the parts
 * of one group in order. Fewer parts are processed at once if they are large compared with the heap.
 */
final class PartScheduler {
    /** Sending a part takes several times its size, for the requests and the parsed responses. */
    private static final int HEAP_BYTES_PER_PART_BYTE = 16;

    private static final int KIB = 1024;

    private final ImportPlan plan;
    private final OutageDetector outages;
    private final int workers;
    private final int budgetKib = kib(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_PART_BYTE);
    private final Semaphore freeKib = new Semaphore(budgetKib);
    private final AtomicLong lastGroup = new AtomicLong();

    PartScheduler(ImportPlan plan, OutageDetector outages, int workers) {
        this.plan = plan;
        this.outages = outages;
        this.workers = workers;
    }

    private static int kib(long bytes) {
        return (int) Math.min(Integer.MAX_VALUE, bytes / KIB + 1);
    }

    /**
     * Blocks until all parts are processed, or until the import is stopped. If an action throws an exception, this
     * method waits for the other workers and then throws it.
     *
     * @param filter selects the parts to process, given their members
     */
    void run(Predicate<List<Long>> filter, Consumer<ImportPart> action) {
        CompletableFuture<?>[] running = Stream.generate(() -> CompletableFuture.runAsync(
                                () -> work(filter, action), task -> new Thread(task, "import-worker").start())
                        .whenComplete((done, failure) -> stopAfter(failure)))
                .limit(Math.min(workers, plan.groupCount()))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(running).join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    private void stopAfter(Throwable failure) {
        if (failure != null) {
            outages.stop();
        }
    }

    private void work(Predicate<List<Long>> filter, Consumer<ImportPart> action) {
        while (!outages.isStopped()) {
            long group = lastGroup.incrementAndGet();
            if (group > plan.groupCount()) {
                return;
            }
            plan.forEachPart(group, members -> {
                if (filter.test(members)) {
                    process(loadWithinBudget(group, members), action);
                }
                return !outages.isStopped();
            });
        }
    }

    /** Holds the lock while it waits, so that at most one part beyond the budget is in memory. */
    private synchronized ImportPart loadWithinBudget(long group, List<Long> members) {
        ImportPart part = plan.load(group, members);
        freeKib.acquireUninterruptibly(permits(part));
        return part;
    }

    private void process(ImportPart part, Consumer<ImportPart> action) {
        try {
            if (!outages.isStopped()) {
                action.accept(part);
            }
        } finally {
            freeKib.release(permits(part));
        }
    }

    private int permits(ImportPart part) {
        return Math.min(budgetKib, kib(part.weight()));
    }
}
