package health.countersign.gateway.hl7v2.feed;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Takes one step after the other. */
final class InTurn {
    private InTurn() {}

    /** Gives what all steps gave; the first that fails is the last. */
    static <T, R> Future<List<R>> each(List<T> items, Function<T, Future<R>> step) {
        List<R> results = new ArrayList<>();
        Future<?> done = Future.succeededFuture();
        for (T item : items) {
            done = done.compose(before -> step.apply(item)).map(results::add);
        }
        return done.map(results);
    }
}
