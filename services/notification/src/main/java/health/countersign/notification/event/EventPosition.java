package health.countersign.notification.event;

import health.countersign.platform.log.Topic;

/**
 * The origin of a notification: a record in a lane's topic, and an index among the notifications that the record
 * produces. It is identical on every replica and on every read.
 *
 * @param index the index of the event in its record times {@value #WIDTH}, plus the index of the notification within
 *     the event
 */
public record EventPosition(Topic topic, int lane, long offset, int index) {
    /**
     * The maximum number of notifications that one event can produce. The largest case is a seal, which covers at most
     * 500 changes.
     */
    public static final int WIDTH = 1024;

    /** Returns the position of the nth notification of the same event. */
    public EventPosition nth(int n) {
        return new EventPosition(topic, lane, offset, index + Math.min(n, WIDTH - 1));
    }
}
