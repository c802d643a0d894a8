package health.countersign.chart.reading;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A valid FHIR date, dateTime or instant. A value without an offset is interpreted in the reader's time zone.
 *
 * @param recorded the first moment of the value, on the clock of its author
 * @param precision years, months, days, or milliseconds for a value with a time
 */
record FhirDate(LocalDateTime recorded, ChronoUnit precision, Optional<ZoneOffset> offset) {
    private static final Pattern SYNTAX = Pattern.compile("(\\d{4})(?:-(\\d\\d)(?:-(\\d\\d)"
            + "(?:T(\\d\\d):(\\d\\d)(?::(\\d\\d)(?:\\.(\\d{1,3}))?\\d*)?(Z|[+-]\\d\\d:\\d\\d)?)?)?)?");
    private static final DateTimeFormatter YEAR = DateTimeFormatter.ofPattern("uuuu", Locale.US);

    static Optional<FhirDate> parse(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Matcher parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        // java.time has no leap seconds.
        int seconds = number(text, parts, 6, 0);
        int millis = parts.group(7) == null ? 0 : Integer.parseInt((parts.group(7) + "00").substring(0, 3));
        try {
            LocalDateTime recorded = LocalDateTime.of(
                    number(text, parts, 1, 0),
                    number(text, parts, 2, 1),
                    number(text, parts, 3, 1),
                    number(text, parts, 4, 0),
                    number(text, parts, 5, 0),
                    seconds == 60 ? 59 : seconds,
                    millis * 1_000_000);
            return Optional.of(new FhirDate(
                    recorded,
                    precisionOf(parts),
                    Optional.ofNullable(parts.group(8)).map(ZoneOffset::of)));
        } catch (DateTimeException impossible) {
            return Optional.empty();
        }
    }

    private static int number(String text, Matcher parts, int group, int fallback) {
        if (parts.start(group) < 0) {
            return fallback;
        }
        int value = 0;
        for (int index = parts.start(group); index < parts.end(group); index++) {
            value = 10 * value + text.charAt(index) - '0';
        }
        return value;
    }

    private static ChronoUnit precisionOf(Matcher parts) {
        if (parts.start(3) < 0) {
            return parts.start(2) < 0 ? ChronoUnit.YEARS : ChronoUnit.MONTHS;
        }
        return parts.start(4) < 0 ? ChronoUnit.DAYS : ChronoUnit.MILLIS;
    }

    /** Removes the time of day from a FHIR date. */
    static String dayOf(String text) {
        return text.substring(0, Math.min(text.length(), "2000-01-01".length()));
    }

    Instant start(ZoneId zone) {
        return recorded.atZone(offset.isPresent() ? offset.get() : zone).toInstant();
    }

    /**
     * Returns the first instant after the date. A period that ends with a year, a month or a day includes all of it.
     */
    Instant end(ZoneId zone) {
        return precision.isTimeBased()
                ? start(zone)
                : recorded.plus(1, precision).atZone(zone).toInstant();
    }

    /**
     * Formats the day on which something was recorded, whatever the reader's time zone. Invalid text is returned as is.
     */
    static String formatDate(String text) {
        return parse(text).map(FhirDate::formatDay).orElse(text);
    }

    /**
     * Formats a date with its time of day, if it has one. The time is always the reader's, so that the times of a list
     * can be compared. A recorded midnight that would move to another day is shown as its day, because many systems
     * write midnight when they know only the day.
     */
    static String formatDateTime(String text, ZoneId zone) {
        return parse(text)
                .map(date -> date.precision.isTimeBased() ? date.formatTime(zone) : date.formatDay())
                .orElse(text);
    }

    /** Formats a date with its recorded time of day and offset, if it has them. */
    static String formatAsRecorded(String text) {
        return parse(text)
                .map(date -> date.precision.isTimeBased() ? date.formatRecordedTime() : date.formatDay())
                .orElse(text);
    }

    private String formatDay() {
        return recorded.format(
                switch (precision) {
                    case YEARS -> YEAR;
                    case MONTHS -> LocaleFormats.current().month();
                    default -> LocaleFormats.current().day();
                });
    }

    private String formatTime(ZoneId zone) {
        ZonedDateTime local = start(zone).atZone(zone);
        if (recorded.toLocalTime().equals(LocalTime.MIDNIGHT) && local.getDayOfMonth() != recorded.getDayOfMonth()) {
            return formatDay();
        }
        // When the clocks go back, two instants have one local time.
        boolean isAmbiguous =
                zone.getRules().getValidOffsets(local.toLocalDateTime()).size() > 1;
        return local.format(LocaleFormats.current().minute())
                + (isAmbiguous && offset.isPresent() ? formatOffset(local.getOffset()) : "");
    }

    private String formatRecordedTime() {
        return recorded.format(LocaleFormats.current().minute())
                + offset.map(FhirDate::formatOffset).orElse("");
    }

    private static String formatOffset(ZoneOffset offset) {
        return " UTC" + offset.getId().replace("Z", "");
    }
}
