package health.countersign.notification.stream;

import health.countersign.domain.OrganizationId;
import health.countersign.notification.cursor.ExpiredException;
import health.countersign.notification.cursor.Progress;
import health.countersign.notification.event.Delivery;
import health.countersign.notification.event.Notification;
import health.countersign.notification.log.Feed;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One subscriber's stream: takes from its feed what its filter wants and its organization may see, numbers it and
 * gives it out as fast as the outlet takes it. It keeps nothing but where it is.
 */
public final class Subscription implements Feed.Taker {
    /** Entries looked at before others have their turn. */
    private static final int TURN = 500;

    /** Where notifications go. */
    public interface Outlet {
        /** Whether it takes one more; calls {@link #pump} when it does again. */
        boolean isReady();

        void give(Map<String, Object> event, Progress at);

        /** Follows each {@link #give}, with what to run when the subscriber has that notification. */
        default void whenArrived(Runnable arrived) {
            arrived.run();
        }

        /** It was given everything that had happened before: what comes now is new. */
        default void caughtUp(Progress at) {
            // Only who shows figures wants to know.
        }

        void lost(List<ExpiredException.Gap> gaps, Progress at);

        void failed(Throwable failure);
    }

    private final Vertx vertx;
    private final OrganizationId subscriber;
    private final Filter filter;
    private final Streams streams;
    private final Progress progress;
    private final boolean oldest;
    private final Optional<Instant> since;
    private final Feed feed;
    private final Outlet outlet;
    private Optional<Runnable> listening = Optional.empty();
    private boolean closed;
    private boolean caughtUp;
    private boolean scheduled;

    public Subscription(Vertx vertx, Streams streams, OrganizationId subscriber, Request request, Outlet outlet) {
        this.vertx = vertx;
        this.streams = streams;
        this.subscriber = subscriber;
        this.filter = request.filter();
        this.progress = request.from();
        this.oldest = request.oldest();
        this.since = request.since();
        this.outlet = outlet;
        this.feed = new Feed(streams.window(), streams.archive(), progress, this);
    }

    /**
     * What is subscribed to, and from where.
     *
     * @param oldest whether what the log no longer has is not wanted either
     * @param since what was written before is not wanted either
     */
    public record Request(Filter filter, Progress from, boolean oldest, Optional<Instant> since) {}

    /**
     * Begins when it is recorded who hears of what; fails with {@link ExpiredException} if the log no longer has the
     * beginning.
     */
    public Future<Void> start(Reader reader) {
        return streams.recorder()
                .record(reader, filter.cards(), "stream")
                .compose(v -> since.map(time -> streams.archive().skip(progress, time))
                        .orElseGet(Future::succeededFuture))
                .compose(v -> closed ? Future.succeededFuture() : begin());
    }

    private Future<Void> begin() {
        return feed.start().recover(this::beginLater).onSuccess(v -> {
            if (!closed) {
                listening = Optional.of(streams.window().listen(this::more));
                more();
            }
        });
    }

    private Future<Void> beginLater(Throwable failure) {
        if (oldest && failure instanceof ExpiredException expired) {
            expired.skip(progress);
            return feed.start();
        }
        return Future.failedFuture(failure);
    }

    public Progress progress() {
        return progress;
    }

    public void close() {
        closed = true;
        listening.ifPresent(Runnable::run);
        feed.close();
    }

    @Override
    public void more() {
        if (!scheduled && !closed) {
            scheduled = true;
            vertx.getOrCreateContext().runOnContext(v -> {
                scheduled = false;
                pump();
            });
        }
    }

    @Override
    public void lost(List<ExpiredException.Gap> gaps) {
        outlet.lost(gaps, progress);
    }

    @Override
    public void failed(Throwable failure) {
        outlet.failed(failure);
    }

    /** Gives out what is there, until the outlet is full. */
    public void pump() {
        int looked = 0;
        while (!closed && outlet.isReady()) {
            if (looked++ == TURN) {
                more();
                return;
            }
            Optional<Delivery> entry = feed.next();
            if (entry.isEmpty()) {
                sayWhenCaughtUp();
                return;
            }
            take(entry.get());
        }
    }

    private void sayWhenCaughtUp() {
        if (!caughtUp && feed.isCurrent()) {
            caughtUp = true;
            outlet.caughtUp(progress);
        }
    }

    private void take(Delivery entry) {
        Notification notification = entry.notification();
        progress.pass(entry);
        if (filter.matches(notification, subscriber) && streams.entitlement().sees(subscriber, notification.change())) {
            outlet.give(streams.event(notification, progress.next(), subscriber), progress);
            outlet.whenArrived(() -> streams.told().add(notification, subscriber));
        }
    }
}
