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
     * Pairs a notification with the Kafka offsets of its lane. Both arrays hold one offset per topic.
     *
     * @param before how far each topic had been processed just before this notification
     * @param lookback where a resumed subscription starts reading. It rereads earlier records to rebuild its state.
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
