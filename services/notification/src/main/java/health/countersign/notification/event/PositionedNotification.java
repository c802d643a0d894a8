package health.countersign.notification.event;

/**
 * A notification with the offsets of its lane at the time it was emitted. The arrays are shared and must not be
 * modified.
 */
public final class PositionedNotification {
    private final Notification notification;
    private final long[] before;
    private final long[] lookback;

    /**
     * Pairs a notification with the Kafka offsets of its lane.
     *
     * @param before one offset per topic, taken just before this notification; all earlier records have been processed
     * @param lookback one offset per topic; a subscription that resumes after this notification rereads from there to
     *     rebuild its state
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
