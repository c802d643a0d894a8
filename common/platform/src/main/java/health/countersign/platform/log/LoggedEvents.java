package health.countersign.platform.log;

import health.countersign.domain.Event;
import java.time.Instant;
import java.util.List;

/**
 * The events of one Kafka record, with the record's position and append time.
 *
 * @param appendTime the broker's append time, with millisecond precision; decisions about changes use it as their clock
 */
public record LoggedEvents(Position position, Instant appendTime, List<Event> events) {
    public LoggedEvents {
        events = List.copyOf(events);
    }
}
