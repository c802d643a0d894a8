package health.countersign.validator.lane;

import java.time.Instant;
import java.util.Optional;

/**
 * The time and position of an event in the event log.
 *
 * @param time the time at which the broker appended it
 * @param sent the time by the sender's clock; empty for senders of earlier releases
 * @param order its ascending position among all events of the lane's partition
 */
public record EventTimeAndPosition(Instant time, Optional<Instant> sent, long order) {
    private static final int MAX_EVENTS_PER_RECORD = 1 << 16;

    EventTimeAndPosition(Instant time, long order) {
        this(time, Optional.empty(), order);
    }

    /** Returns the later of the broker's time and the sender's time. */
    Instant latest() {
        return sent.filter(time::isBefore).orElse(time);
    }

    /** Returns the log time of the event at the given index within a record. */
    public static EventTimeAndPosition of(Instant time, Optional<Instant> sent, long offset, int index) {
        return new EventTimeAndPosition(time, sent, offset * MAX_EVENTS_PER_RECORD + index);
    }
}
