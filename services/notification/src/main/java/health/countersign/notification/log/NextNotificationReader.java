package health.countersign.notification.log;

import health.countersign.notification.cursor.CursorExpiredException;
import health.countersign.notification.cursor.SubscriptionPosition;
import health.countersign.notification.event.PositionedNotification;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reads the notifications of one subscription in order, without checking access rights. Recent notifications come from
 * an in-memory buffer, and older ones from Kafka. Switching between these two sources never repeats or skips a
 * notification, because the subscriber's position records exactly which notifications were delivered.
 */
public final class NextNotificationReader {
    /** Opens replays, which reread from Kafka the notifications that are no longer in memory. */
    public interface ReplayFactory {
        /**
         * Starts rereading the Kafka records that follow the given position. Fails with {@link CursorExpiredException}
         * if Kafka has deleted any of them.
         */
        Future<LogReplay> open(SubscriptionPosition position, Runnable signal);

        /**
         * Advances the subscription's position so that it skips all records that were appended to Kafka before the
         * given time.
         */
        default Future<Void> skip(SubscriptionPosition position, Instant until) {
            return Future.succeededFuture();
        }

        /** Rewinds a subscriber's position if Kafka has truncated records that the subscriber had already received. */
        default Future<Void> rewindTruncated(SubscriptionPosition position) {
            return Future.succeededFuture();
        }
    }

    /** Receives callbacks from the reader. */
    public interface Listener {
        /** Signals that more notifications may be available. */
        void onAvailable();

        /** Reports offset ranges that Kafka deleted before the running subscription could read them. */
        void lost(List<CursorExpiredException.Gap> gaps);

        /**
         * Reports a failure to read the event log. Records that Kafka deleted before they were read are reported
         * separately.
         */
        void failed(Throwable failure);
    }

    /** An entry number that precedes all buffered entries, so that reading continues from Kafka. */
    private static final long BEFORE_BUFFER = -1;

    private final NotificationBuffer window;
    private final ReplayFactory replayFactory;
    private final SubscriptionPosition position;
    private final Listener listener;
    private Optional<LogReplay> replay = Optional.empty();
    private boolean opening;
    private boolean closed;
    private long nextEntry;
    private int seenTruncations;

    public NextNotificationReader(
            NotificationBuffer window, ReplayFactory replayFactory, SubscriptionPosition position, Listener listener) {
        this.window = window;
        this.replayFactory = replayFactory;
        this.position = position;
        this.listener = listener;
        this.seenTruncations = window.truncations().size();
    }

    /** Locates the start position. Fails with {@link CursorExpiredException} if the log no longer has it. */
    public Future<Void> start() {
        return position.isFromCursor() && window.mayBeStale(position)
                ? replayFactory.rewindTruncated(position).compose(v -> begin())
                : begin();
    }

    private Future<Void> begin() {
        if (window.covers(position)) {
            nextEntry = window.first();
            return Future.succeededFuture();
        }
        return open();
    }

    /** Returns the next undelivered entry, if one is available now. */
    public Optional<PositionedNotification> next() {
        while (!opening && !closed) {
            applyTruncations();
            Optional<PositionedNotification> entry =
                    replay.isPresent() ? nextFromReplay(replay.get()) : nextFromBuffer();
            if (entry.isEmpty() || !position.has(entry.get().notification().eventPosition())) {
                return entry;
            }
        }
        return Optional.empty();
    }

    /** Returns whether all notifications emitted so far have been consumed. */
    public boolean isCurrent() {
        return !opening && replay.isEmpty() && nextEntry == window.end();
    }

    private void applyTruncations() {
        List<NotificationBuffer.Truncation> all = window.truncations();
        all.subList(seenTruncations, all.size()).forEach(loss -> position.truncate(loss.lane(), loss.from()));
        seenTruncations = all.size();
    }

    public void close() {
        closed = true;
        replay.ifPresent(LogReplay::close);
    }

    private Optional<PositionedNotification> nextFromBuffer() {
        if (nextEntry < window.first()) {
            reopen();
            return Optional.empty();
        }
        if (nextEntry == window.end()) {
            window.advanceToEnd(position);
            return Optional.empty();
        }
        return Optional.of(window.get(nextEntry++));
    }

    private Optional<PositionedNotification> nextFromReplay(LogReplay from) {
        Optional<PositionedNotification> entry = from.poll();
        if (entry.isPresent()) {
            return entry;
        }
        from.advanceIfDrained(position);
        boolean reachedBuffer = window.covers(position);
        if (!reachedBuffer && !from.hasLostPosition()) {
            return Optional.empty();
        }
        from.close();
        replay = Optional.empty();
        nextEntry = reachedBuffer ? window.first() : BEFORE_BUFFER;
        return nextFromBuffer();
    }

    /**
     * Recovers a subscription whose next notification has been evicted from the in-memory buffer. Reading continues
     * from Kafka. If Kafka has deleted the records too, the listener is told about the gap.
     */
    private void reopen() {
        if (window.covers(position)) {
            nextEntry = window.first();
            listener.onAvailable();
            return;
        }
        open().onSuccess(v -> listener.onAvailable()).onFailure(failure -> {
            if (failure instanceof CursorExpiredException expired) {
                expired.skip(position);
                listener.lost(expired.gaps());
                listener.onAvailable();
            } else {
                listener.failed(failure);
            }
        });
    }

    private Future<Void> open() {
        opening = true;
        return replayFactory
                .open(position.copy(), listener::onAvailable)
                .onComplete(opened -> opening = false)
                .onSuccess(opened -> {
                    replay = Optional.of(opened);
                    if (closed) {
                        opened.close();
                    }
                })
                .mapEmpty();
    }
}
