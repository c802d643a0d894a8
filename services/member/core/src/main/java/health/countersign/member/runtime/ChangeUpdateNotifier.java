package health.countersign.member.runtime;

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

/** Wakes requests that wait for an update to a card or a change. Confined to one event loop. */
public final class ChangeUpdateNotifier {

    /** A subject that is updated only when the change is decided, and not at the earlier steps of its review. */
    public record Decision(ChangeId change) {}

    private final Vertx vertx;
    private final Supplier<Future<List<String>>> outages;
    private final Map<Object, List<Promise<Void>>> waiting = new HashMap<>();
    private Consumer<ChangeId> decidedListener = change -> {};
    private boolean stopped;

    /**
     * Creates an instance.
     *
     * @param outages supplies a message for each component that is currently unavailable
     */
    public ChangeUpdateNotifier(Vertx vertx, Supplier<Future<List<String>>> outages) {
        this.vertx = vertx;
        this.outages = outages;
    }

    /**
     * Returns a message for each component that is currently unavailable. The messages tell a waiting client why its
     * change may not be progressing.
     */
    public Future<List<String>> outages() {
        return outages.get();
    }

    /**
     * Returns a future that succeeds on the next update to this card or change, or after the timeout, whichever comes
     * first.
     */
    public Future<Void> awaitUpdate(Object subject, long millis) {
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

    /**
     * Runs a query, and repeats it each time {@code subject} is updated. Stops when {@code isPending} returns false or
     * the time is up.
     *
     * @param subject the card, change or {@link Decision} to watch
     */
    public <T> Future<T> awaitUntil(
            Object subject, LongSupplier millisLeft, Supplier<Future<T>> query, Predicate<Future<T>> isPending) {
        long remaining = allowedWait(millisLeft.getAsLong());
        Future<Void> update = remaining > 0 ? awaitUpdate(subject, remaining) : Future.succeededFuture();
        Future<T> result = query.get();
        return result.transform(done -> remaining > 0 && isPending.test(result)
                ? update.compose(v -> awaitUntil(subject, millisLeft, query, isPending))
                : result);
    }

    /** Wakes all requests and disables waiting, so that every request returns the current state immediately. */
    public void stop() {
        stopped = true;
        List.copyOf(waiting.keySet()).forEach(this::wake);
    }

    /**
     * Returns how many milliseconds a request may wait. This is the requested time, or 0 if this notifier has been
     * stopped.
     */
    public long allowedWait(long millis) {
        return stopped ? 0 : millis;
    }

    public void signal(CardId card) {
        wake(card);
    }

    public void signal(ChangeId change) {
        wake(change);
    }

    /**
     * Announces that a change is decided, which means that it is either committed or never will be. Wakes the requests
     * that are waiting for the change, and notifies the listeners.
     */
    public void signalDecided(ChangeId change) {
        decidedListener.accept(change);
        wake(change);
        wake(new Decision(change));
    }

    /** Registers a listener that is called for each decided change. */
    public void onDecided(Consumer<ChangeId> listener) {
        decidedListener = decidedListener.andThen(listener);
    }

    private void wake(Object subject) {
        List<Promise<Void>> promises = waiting.remove(subject);
        if (promises != null) {
            promises.forEach(Promise::tryComplete);
        }
    }
}
