package health.countersign.chart.reading;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;

/**
 * A FHIR date of any precision. The order of two such dates can be unknown.
 *
 * @param day the recorded year, month or day, or an empty string if the date is missing or invalid
 * @param instant present if the time of day is known
 */
public record RecordedTime(String day, Optional<Instant> instant) {
    public static final RecordedTime UNKNOWN = new RecordedTime("", Optional.empty());

    /** Sorts by the recorded day and then by the time of day, with missing dates first. */
    public static final Comparator<RecordedTime> OLDEST_FIRST =
            Comparator.comparing(RecordedTime::day).thenComparing(time -> time.instant.orElse(Instant.EPOCH));

    /** Parses a date. Midnight counts as an unknown time of day, because many systems write it for a mere date. */
    public static RecordedTime of(String date, ZoneId zone) {
        return FhirDate.parse(date)
                .map(parsed -> new RecordedTime(
                        FhirDate.dayOf(date),
                        parsed.recorded().toLocalTime().equals(LocalTime.MIDNIGHT)
                                ? Optional.empty()
                                : Optional.of(parsed.start(zone))))
                .orElse(UNKNOWN);
    }

    public boolean isKnown() {
        return !day.isEmpty();
    }

    /** Returns whether the date names a day, and not only a month or a year. */
    public boolean hasDay() {
        return day.length() == "2000-01-01".length();
    }

    /** Returns this date if it is known, and otherwise the other one. */
    public RecordedTime orElse(RecordedTime other) {
        return isKnown() ? this : other;
    }

    /** Returns whether this date is certainly after another. Without a time of day, the recorded days decide. */
    public boolean isAfter(RecordedTime other) {
        if (instant.isPresent() && other.instant.isPresent()) {
            return instant.get().isAfter(other.instant.get());
        }
        int length = Math.min(day.length(), other.day.length());
        return day.substring(0, length).compareTo(other.day.substring(0, length)) > 0;
    }

    /** Returns the number of days between the first recorded days of two known dates. */
    public long daysAfter(RecordedTime other) {
        return ChronoUnit.DAYS.between(
                FhirDate.parse(other.day).orElseThrow().recorded(),
                FhirDate.parse(day).orElseThrow().recorded());
    }

    /** Returns whether the recorded day begins after an instant. */
    public boolean beginsAfter(Instant limit, ZoneId zone) {
        return FhirDate.parse(day)
                .filter(date -> date.start(zone).isAfter(limit))
                .isPresent();
    }
}
