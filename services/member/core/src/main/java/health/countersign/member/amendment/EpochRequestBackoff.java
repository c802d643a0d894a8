package health.countersign.member.amendment;

import health.countersign.domain.Backoff;
import java.util.HashMap;
import java.util.Map;

/**
 * Backoff schedule for asking the validator to start a new epoch in a lane. The first request is immediate, and the
 * delay doubles with each further request. Backing off matters because each request is large: it contains the whole new
 * consortium document. Requests also delay the seals that share their Kafka topic.
 */
final class EpochRequestBackoff {

    private static final Backoff TICKS = Backoff.doubling(1, 8);

    private record LastRequest(long version, long due, long pause) {}

    private final Map<Integer, LastRequest> lanes = new HashMap<>();

    /**
     * Returns whether it is time to send the next request for the lane. If so, the request is recorded as sent.
     *
     * @param tick the current time in ticks; one tick is as long as the first backoff delay
     */
    boolean isDue(int lane, long version, long tick) {
        LastRequest last = lanes.get(lane);
        boolean isRetry = last != null && last.version() == version;
        if (isRetry && tick < last.due()) {
            return false;
        }
        long pause = isRetry ? TICKS.next(last.pause()) : TICKS.initial();
        lanes.put(lane, new LastRequest(version, tick + pause, pause));
        return true;
    }
}
