package health.countersign.validator.lane;

import java.time.Instant;
import java.util.Optional;

/**
 * The time and position of an event in the event log.
 *
 * @param time the time at which the broker appended it
 * @param sent the time by the sender's clock; empty if the record lacks it, as those of releases before 0.3.0 do
 * @param order a number that increases with each event in the lane's partition
 */
public record EventTimeAndPosition(Instant time, Optional<Instant> sent, long order) {
    private static final int MAX_EVENTS_PER_RECORD = 1 << 16;

    EventTimeAndPosition(Instant time, long order) {
        this(time, Optional.empty(), order);
    }

    /** Returns the Kafka broker's timestamp or the sender's timestamp, whichever is later. */
    Instant latest() {
        return sent.filter(time::isBefore).orElse(time);
    }

    /**
     * Returns the time and position of one event in a Kafka record. A record can hold several events, and {@code index}
     * identifies the event within it.
     */
    public static EventTimeAndPosition of(Instant time, Optional<Instant> sent, long offset, int index) {
        return new EventTimeAndPosition(time, sent, offset * MAX_EVENTS_PER_RECORD + index);
    }
}
