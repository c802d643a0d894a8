package health.countersign.fhir.search;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.TimestampParser;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The time span that a FHIR date covers; {@code 2026-05} is the whole month. Values without a time zone are read as
 * UTC.
 *
 * @param low the inclusive start in epoch milliseconds
 * @param high the exclusive end in epoch milliseconds
 */
public record DateInterval(long low, long high) {
    private static final Pattern SYNTAX = Pattern.compile("(\\d{4})(?:-(\\d\\d)(?:-(\\d\\d)"
            + "(?:T(\\d\\d:\\d\\d)(:\\d\\d(?:\\.\\d{1,9})?)?(Z|[+-]\\d\\d:\\d\\d)?)?)?)?");
    private static final int YEAR = 1;
    private static final int MONTH = 2;
    private static final int DAY = 3;
    private static final int MINUTE = 4;
    private static final int SECOND = 5;
    private static final int ZONE = 6;

    /** Parses a date, dateTime or instant. Returns empty if the text is none of these. */
    public static Optional<DateInterval> of(String text) {
        Matcher matcher = SYNTAX.matcher(text);
        try {
            return matcher.matches() ? Optional.of(of(matcher)) : Optional.empty();
        } catch (DateTimeException noSuchDay) {
            return Optional.empty();
        }
    }

    private static DateInterval of(Matcher parts) {
        int year = Integer.parseInt(parts.group(YEAR));
        if (parts.group(MONTH) == null) {
            return days(LocalDate.of(year, 1, 1), LocalDate.of(year + 1, 1, 1));
        }
        YearMonth month = YearMonth.of(year, Integer.parseInt(parts.group(MONTH)));
        if (parts.group(DAY) == null) {
            return days(month.atDay(1), month.plusMonths(1).atDay(1));
        }
        LocalDate day = month.atDay(1).withDayOfMonth(Integer.parseInt(parts.group(DAY)));
        return parts.group(MINUTE) == null ? days(day, day.plusDays(1)) : time(day, parts);
    }

    private static DateInterval days(LocalDate first, LocalDate end) {
        return new DateInterval(millis(first.atStartOfDay()), millis(end.atStartOfDay()));
    }

    private static long millis(LocalDateTime time) {
        return time.toInstant(ZoneOffset.UTC).toEpochMilli();
    }

    private static DateInterval time(LocalDate day, Matcher parts) {
        String second = Optional.ofNullable(parts.group(SECOND)).orElse(":00");
        String zone = Optional.ofNullable(parts.group(ZONE)).orElse("Z");
        Instant begin = TimestampParser.parse(day + "T" + parts.group(MINUTE) + second + zone);
        ChronoUnit unit = parts.group(SECOND) == null
                ? ChronoUnit.MINUTES
                : second.contains(".") ? ChronoUnit.MILLIS : ChronoUnit.SECONDS;
        long low = begin.toEpochMilli();
        return new DateInterval(low, low + unit.getDuration().toMillis());
    }

    /** Returns all intervals of an element, which may be a date, a Period or a Timing. */
    static Stream<DateInterval> fromElement(JsonNode element) {
        if (element.isTextual()) {
            return of(element.textValue()).stream();
        }
        JsonNode events = element.path("event");
        if (events.isArray()) {
            return events.valueStream().flatMap(DateInterval::fromElement);
        }
        JsonNode bounds = element.path("repeat").path("boundsPeriod");
        return period(bounds.isObject() ? bounds : element).stream();
    }

    private static Optional<DateInterval> period(JsonNode period) {
        Optional<DateInterval> start = of(period.path("start").asText(""));
        Optional<DateInterval> end = of(period.path("end").asText(""));
        return start.isEmpty() && end.isEmpty()
                ? Optional.empty()
                : Optional.of(new DateInterval(
                        start.map(DateInterval::low).orElse(Long.MIN_VALUE),
                        end.map(DateInterval::high).orElse(Long.MAX_VALUE)));
    }

    boolean contains(DateInterval other) {
        return low <= other.low && other.high <= high;
    }

    String encode() {
        return low + "/" + high;
    }

    static DateInterval decode(String text) {
        int middle = text.indexOf('/');
        return new DateInterval(Long.parseLong(text.substring(0, middle)), Long.parseLong(text.substring(middle + 1)));
    }
}
