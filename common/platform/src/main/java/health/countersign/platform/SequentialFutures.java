package health.countersign.platform;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs asynchronous steps sequentially, and stops at the first failure. Use it instead of a recursive {@code compose}:
 * a chain of a thousand or more futures can overflow the stack when it completes, and then never reports a result.
 */
public final class SequentialFutures {
    private SequentialFutures() {}

    /** Applies the step to each item in order, and returns the results in the same order. */
    public static <T, R> Future<List<R>> map(Collection<T> items, Function<T, Future<R>> step) {
        Iterator<T> remaining = List.copyOf(items).iterator();
        List<R> results = new ArrayList<>();
        Supplier<Future<Boolean>> next = () -> remaining.hasNext()
                ? Future.succeededFuture(remaining.next()).compose(step).map(results::add)
                : Future.succeededFuture(false);
        while (remaining.hasNext()) {
            Future<Boolean> done = next.get();
            if (!done.succeeded()) {
                // The result has this step's Vert.x context. Composing every step would overflow the stack.
                return done.compose(added -> repeat(next)).map(results);
            }
        }
        return Future.succeededFuture(results);
    }

    public static <T> Future<Void> each(Collection<T> items, Function<T, Future<?>> step) {
        return map(items, item -> step.apply(item).mapEmpty()).mapEmpty();
    }

    /** Applies a step to the first value, and then to each value that the step returns, until it returns none. */
    public static <T> Future<Void> iterate(T first, Function<T, Future<Optional<T>>> step) {
        AtomicReference<T> current = new AtomicReference<>(first);
        return repeat(() -> step.apply(current.get()).map(next -> {
            next.ifPresent(current::set);
            return next.isPresent();
        }));
    }

    /**
     * Runs a step again and again, until it returns false. Memory use does not grow with the number of steps. The
     * result has no Vert.x context, so it completes on the thread of the last step.
     */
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
}
