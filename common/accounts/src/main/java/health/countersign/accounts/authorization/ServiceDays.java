package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.stream.Stream;

/** An inclusive range of calendar days, as their author wrote them. Each end is a FHIR date, or empty if it is open. */
public record ServiceDays(String start, String end) {
    /** Reads the first of several dates or Periods that has a value. */
    static ServiceDays firstOf(JsonNode... values) {
        return Stream.of(values)
                .map(value -> value.isTextual()
                        ? new ServiceDays(day(value), day(value))
                        : new ServiceDays(day(value.path("start")), day(value.path("end"))))
                .filter(ServiceDays::isStated)
                .findFirst()
                .orElse(new ServiceDays("", ""));
    }

    private static String day(JsonNode value) {
        return value.asText().split("T", -1)[0];
    }

    /** Returns the day of an instant in UTC. */
    static String dayOf(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
    }

    boolean isStated() {
        return !start.isEmpty() || !end.isEmpty();
    }

    /** Returns whether no stated end of the other range is outside this one. */
    boolean admits(ServiceDays other) {
        return Stream.of(other.start, other.end).noneMatch(day -> isBefore(day, start) || isBefore(end, day));
    }

    /** Returns whether this range has every day of the other one, whose open ends are unlimited. */
    boolean includes(ServiceDays other) {
        return admits(other) && (start.isEmpty() || !other.start.isEmpty()) && (end.isEmpty() || !other.end.isEmpty());
    }

    /** Compares two dates at the lower of their precisions. An empty string is neither before nor after any date. */
    static boolean isBefore(String day, String other) {
        int length = Math.min(day.length(), other.length());
        return day.substring(0, length).compareTo(other.substring(0, length)) < 0;
    }
}
