package health.countersign.notification.log;

import health.countersign.notification.cursor.SubscriptionPosition;
import health.countersign.notification.event.PositionedNotification;
import health.countersign.notification.ordering.LaneEventSequencer;
import health.countersign.platform.log.EventReader;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Rereads older notifications from Kafka for one subscription, after the in-memory buffer has evicted them. It reads a
 * little ahead of the subscriber, and pauses until the subscriber catches up.
 */
final class LogReplay implements LaneSequencerFeeder.Listener {
    private static final int MAX_QUEUED = 2_000;

    private final Deque<PositionedNotification> entries = new ArrayDeque<>();
    private final Runnable signal;
    private LaneSequencerFeeder sequencers;
    private EventReader reader;
    private boolean wasFull;
    private boolean closed;

    /**
     * Creates a replay.
     *
     * @param signal runs whenever new notifications may be available
     */
    LogReplay(Runnable signal) {
        this.signal = signal;
    }

    void attach(LaneSequencerFeeder from, EventReader logReader) {
        this.sequencers = from;
        this.reader = logReader;
        logReader.ended().onFailure(lost -> signal.run());
        if (closed) {
            close();
        }
    }

    @Override
    public boolean isFull() {
        return entries.size() >= MAX_QUEUED;
    }

    @Override
    public void onNotifications(int lane, List<PositionedNotification> emitted, LaneEventSequencer sequencer) {
        entries.addAll(emitted);
        wasFull |= isFull();
        signal.run();
    }

    /** Returns whether reading has stopped, because Kafka deleted records before this replay reached them. */
    boolean hasLostPosition() {
        return reader.ended().failed();
    }

    Optional<PositionedNotification> poll() {
        Optional<PositionedNotification> next = Optional.ofNullable(entries.poll());
        if (sequencers != null && wasFull && entries.size() < MAX_QUEUED / 2) {
            wasFull = false;
            sequencers.resume();
        }
        return next;
    }

    /**
     * Advances the subscriber's position to the Kafka offsets that this replay has reached. Does nothing while
     * notifications are still queued for delivery.
     */
    void advanceIfDrained(SubscriptionPosition position) {
        if (sequencers != null && entries.isEmpty()) {
            sequencers.forEachLane(
                    (lane, sequencer) -> position.lane(lane).advanceTo(sequencer.frontier(), sequencer.lookback()));
        }
    }

    Future<Void> close() {
        closed = true;
        entries.clear();
        if (sequencers == null) {
            return Future.succeededFuture();
        }
        sequencers.close();
        return reader.close();
    }
}
