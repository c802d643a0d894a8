package health.countersign.fhir.value;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * The range of instants that a FHIR date, dateTime, instant or Period (R4, 2.24.0) can denote. For a date without a
 * time, the range includes every instant at which it is that date in some time zone. A Period without an end extends to
 * {@link Instant#MAX}.
 */
public record TimeRange(Instant earliest, Instant latest) {
    private static final Duration MAX_ZONE_OFFSET = Duration.ofHours(14);
    private static final int YEAR = 4;
    private static final int MONTH = 7;
    private static final int DAY = 10;

    /** Returns the range of a FHIR value, or empty if the value is missing or cannot be parsed. */
    public static Optional<TimeRange> of(JsonNode value) {
        if (value.isTextual()) {
            return parse(value.textValue());
        }
        Optional<TimeRange> start = parse(value.path("start").asText(""));
        Optional<TimeRange> end = parse(value.path("end").asText(""));
        if (start.isEmpty() && end.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new TimeRange(
                start.map(TimeRange::earliest).orElse(Instant.MIN),
                end.map(TimeRange::latest).orElse(Instant.MAX)));
    }

    /**
     * Parses a period written as {@code start/end}, such as {@code 2026-05-01/2026-05-03}. {@code CitableEntryFields}
     * stores a resource's time in this format. Returns empty if the start is missing or invalid.
     */
    public static Optional<TimeRange> ofSummary(String period) {
        Optional<TimeRange> start = startOfSummary(period);
        Optional<TimeRange> end = parse(period.substring(period.lastIndexOf('/') + 1));
        return start.map(from -> new TimeRange(from.earliest(), end.orElse(from).latest()));
    }

    /**
     * Parses only the start of a period written as {@code start/end}, such as {@code 2026-05-01/2026-05-03}. {@code
     * CitableEntryFields} stores a resource's time in this format. Returns empty if the start is missing or invalid.
     */
    public static Optional<TimeRange> startOfSummary(String period) {
        return parse(period.substring(0, Math.max(0, period.lastIndexOf('/'))));
    }

    /**
     * Returns the time span that a FHIR date or time covers. For a Period, returns the span that its {@code start}
     * value covers.
     */
    public static Optional<TimeRange> startOf(JsonNode value) {
        return value.isTextual()
                ? parse(value.textValue())
                : parse(value.path("start").asText(""));
    }

    /** Returns the gap between the two ranges, or zero if they touch or overlap. */
    public Duration distance(TimeRange other) {
        if (latest.isBefore(other.earliest)) {
            return Duration.between(latest, other.earliest);
        }
        return other.latest.isBefore(earliest) ? Duration.between(other.latest, earliest) : Duration.ZERO;
    }

    private static Optional<TimeRange> parse(String text) {
        try {
            return switch (text.length()) {
                case 0 -> Optional.empty();
                case YEAR ->
                    Optional.of(days(
                            Year.parse(text).atDay(1),
                            Year.parse(text).plusYears(1).atDay(1)));
                case MONTH ->
                    Optional.of(days(
                            YearMonth.parse(text).atDay(1),
                            YearMonth.parse(text).plusMonths(1).atDay(1)));
                case DAY ->
                    Optional.of(
                            days(LocalDate.parse(text), LocalDate.parse(text).plusDays(1)));
                default -> {
                    Instant instant = TimestampParser.parse(text);
                    yield Optional.of(new TimeRange(instant, instant));
                }
            };
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static TimeRange days(LocalDate from, LocalDate until) {
        return new TimeRange(
                from.atStartOfDay().toInstant(ZoneOffset.UTC).minus(MAX_ZONE_OFFSET),
                until.atStartOfDay().toInstant(ZoneOffset.UTC).plus(MAX_ZONE_OFFSET));
    }
}
