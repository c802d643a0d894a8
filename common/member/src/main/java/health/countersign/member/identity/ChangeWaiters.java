package health.countersign.member.identity;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Lets waiting requests know that something came. Lives on one event loop. */
public final class ChangeWaiters {
    private final Vertx vertx;
    private final Supplier<Future<List<String>>> away;
    private final Map<Object, List<Promise<Void>>> waiting = new HashMap<>();
    private Consumer<ChangeId> decided = change -> {};
    private boolean ended;

    /** @param away a sentence for each part that is away now */
    public ChangeWaiters(Vertx vertx, Supplier<Future<List<String>>> away) {
        this.vertx = vertx;
        this.away = away;
    }

    /** Why nothing may come: a sentence for each part that is away now. */
    public Future<List<String>> away() {
        return away.get();
    }

    /** Succeeds when something comes for this card or change, or after this time, whichever is first. */
    public Future<Void> next(Object subject, long millis) {
        Promise<Void> promise = Promise.promise();
        waiting.computeIfAbsent(subject, key -> new ArrayList<>()).add(promise);
        long timer = vertx.setTimer(Math.max(1, millis), fired -> promise.tryComplete());
        return promise.future().onComplete(v -> {
            vertx.cancelTimer(timer);
            waiting.computeIfPresent(subject, (key, all) -> {
                all.remove(promise);
                return all.isEmpty() ? null : all;
            });
        });
    }

    /** Looks, and while the result is still open, again whenever something comes for the card or change in time. */
    public <T> Future<T> until(
            Object subject, LongSupplier millisLeft, Supplier<Future<T>> look, Predicate<Future<T>> open) {
        long left = patience(millisLeft.getAsLong());
        Future<Void> arrival = left > 0 ? next(subject, left) : Future.succeededFuture();
        Future<T> seen = look.get();
        return seen.transform(done ->
                left > 0 && open.test(seen) ? arrival.compose(v -> until(subject, millisLeft, look, open)) : seen);
    }

    /** From now on requests do not wait: whoever does is answered with what there is. */
    public void end() {
        ended = true;
        List.copyOf(waiting.keySet()).forEach(this::wake);
    }

    /** How long a request that wants to wait for so long may do so. */
    public long patience(long millis) {
        return ended ? 0 : millis;
    }

    public void tell(CardId card) {
        wake(card);
    }

    public void tell(ChangeId change) {
        wake(change);
    }

    /** Tells also that this is the end: the change is committed, or never will be. */
    public void tellDecided(ChangeId change) {
        decided.accept(change);
        wake(change);
    }

    /** Who else wants to know of each change that is decided. */
    public void whenDecided(Consumer<ChangeId> listener) {
        decided = decided.andThen(listener);
    }

    private void wake(Object subject) {
        List<Promise<Void>> promises = waiting.remove(subject);
        if (promises != null) {
            promises.forEach(Promise::tryComplete);
        }
    }
}
