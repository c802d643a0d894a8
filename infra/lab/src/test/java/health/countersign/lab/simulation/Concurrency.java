package health.countersign.lab.simulation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Runs requests at the same time. */
final class Concurrency {

    private Concurrency() {}

    static CompletableFuture<Void> inBackground(Runnable requests) {
        return CompletableFuture.runAsync(requests, Thread::startVirtualThread);
    }

    /** Applies a function to all items at once, and returns the results in the order of the items. */
    static <T, R> List<R> mapAtOnce(List<T> items, Function<T, R> function) {
        List<CompletableFuture<R>> results = items.stream()
                .map(item -> CompletableFuture.supplyAsync(() -> function.apply(item), Thread::startVirtualThread))
                .toList();
        return results.stream().map(CompletableFuture::join).toList();
    }
}
