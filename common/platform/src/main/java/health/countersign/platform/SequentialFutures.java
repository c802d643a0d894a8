package health.countersign.platform;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs asynchronous steps sequentially, and stops at the first failure. */
public final class SequentialFutures {
    private SequentialFutures() {}

    /** Applies the step to each item in order, and returns the results in the same order. */
    public static <T, R> Future<List<R>> map(Collection<T> items, Function<T, Future<R>> step) {
        return next(List.copyOf(items).iterator(), step, new ArrayList<>());
    }

    public static <T> Future<Void> each(Collection<T> items, Function<T, Future<?>> step) {
        return map(items, item -> step.apply(item).mapEmpty()).mapEmpty();
    }

    /** Runs a step again and again, until it returns false. Memory use does not grow with the number of steps. */
    public static Future<Void> repeat(Supplier<Future<Boolean>> step) {
        return Future.future(done -> repeat(step, done));
    }

    private static void repeat(Supplier<Future<Boolean>> step, Promise<Void> done) {
        Future<Boolean> again;
        do {
            again = Future.succeededFuture().compose(v -> step.get());
        } while (again.succeeded() && again.result());
        again.onFailure(done::fail).onSuccess(more -> {
            if (more) {
                repeat(step, done);
            } else {
                done.complete();
            }
        });
    }

    /** Runs the remaining steps. Steps that complete immediately are handled in a loop, to avoid a stack overflow. */
    private static <T, R> Future<List<R>> next(Iterator<T> items, Function<T, Future<R>> step, List<R> results) {
        while (items.hasNext()) {
            Future<?> done = Future.succeededFuture(items.next()).compose(step).map(results::add);
            if (!done.succeeded()) {
                return done.compose(v -> next(items, step, results));
            }
        }
        return Future.succeededFuture(results);
    }
}
