package health.countersign.validator.lane;

import java.time.Instant;
import java.util.Optional;

/**
 * Where and when the log holds an event.
 *
 * @param time when the broker appended it
 * @param sent when that was by its sender's clock; earlier versions do not say
 * @param order its place among all events of the lane's partition, ascending
 */
public record LogTime(Instant time, Optional<Instant> sent, long order) {
    private static final int EVENTS_IN_A_RECORD = 1 << 16;

    LogTime(Instant time, long order) {
        this(time, Optional.empty(), order);
    }

    /** The later one of what the two clocks say. */
    Instant latest() {
        return sent.filter(time::isBefore).orElse(time);
    }

    /** The moment of one event of a record. */
    public static LogTime of(Instant time, Optional<Instant> sent, long offset, int index) {
        return new LogTime(time, sent, offset * EVENTS_IN_A_RECORD + index);
    }
}
