package health.countersign.notification.event;

/**
 * A notification, together with the Kafka offsets that had been reached in its lane's topics when it was emitted. The
 * offset arrays are shared and must not be modified.
 */
public final class PositionedNotification {
    private final Notification notification;
    private final long[] before;
    private final long[] lookback;

    /**
     * Pairs a notification with the Kafka offsets of its lane.
     *
     * @param before for each topic, the offset up to which records had been processed just before this notification
     * @param lookback for each topic, the offset from which a resumed subscription rereads records to rebuild its state
     */
    public PositionedNotification(Notification notification, long[] before, long[] lookback) {
        this.notification = notification;
        this.before = before;
        this.lookback = lookback;
    }

    public Notification notification() {
        return notification;
    }

    public long[] before() {
        return before;
    }

    public long[] lookback() {
        return lookback;
    }
}
