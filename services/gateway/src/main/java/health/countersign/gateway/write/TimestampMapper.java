package health.countersign.gateway.write;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts HL7 v2 timestamps to FHIR. Seconds and a UTC offset are added to a time that lacks them, because FHIR
 * requires both. A date without a time remains a date. Not thread-safe.
 */
public final class TimestampMapper {
    private static final Pattern TIME = Pattern.compile("(\\d{4})(?:-?(\\d\\d)(?:-?(\\d\\d)"
            + "(?:[T ]?(\\d\\d)(?::?(\\d\\d)(?::?(\\d\\d)(\\.\\d{1,9})?)?)?)?)?)?(Z|[+-]\\d\\d(?::?\\d\\d)?)?");
    private static final Pattern OF_DAY =
            Pattern.compile("([01]\\d|2[0-3])([0-5]\\d)?([0-5]\\d)?(\\.\\d{1,4})?([+-]\\d{4})?");
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xxx", Locale.ROOT);
    private static final int MAX_OFFSET_SECONDS = 14 * 3600;

    private final Optional<ZoneId> zone;
    private boolean lacksZone;

    /**
     * Creates a mapper for the timestamps of one message.
     *
     * @param sent the message time (MSH-7). Its UTC offset is used for timestamps that have no offset of their own.
     * @param senderZone the zone to use if the message time has no offset either
     */
    public TimestampMapper(String sent, Optional<ZoneId> senderZone) {
        this.zone = offsetOf(sent).or(() -> senderZone);
    }

    private static Optional<ZoneId> offsetOf(String text) {
        Matcher time = TIME.matcher(text);
        return time.matches()
                        && time.group(8) != null
                        && convert(text, ZoneOffset.UTC).isPresent()
                ? Optional.of(ZoneOffset.of(time.group(8)))
                : Optional.empty();
    }

    /**
     * Returns whether {@link #dateTime} has converted a local time whose zone is unknown. Such a time has a placeholder
     * offset, so that the message can be validated and acknowledged, but it must not be stored.
     */
    public boolean lacksZone() {
        return lacksZone;
    }

    /** Converts a timestamp. Empty if the string is not a valid date. */
    public Optional<String> dateTime(String text) {
        Optional<String> time = convert(text, zone.orElse(ZoneOffset.UTC));
        lacksZone |= zone.isEmpty()
                && time.filter(value -> value.contains("T")).isPresent()
                && offsetOf(text).isEmpty();
        return time;
    }

    /** Returns the date of a timestamp, which is the same in any zone. Empty if the string is not a valid date. */
    public static Optional<String> date(String text) {
        return convert(text, ZoneOffset.UTC).map(time -> time.split("T", 2)[0]);
    }

    private static Optional<String> convert(String text, ZoneId zone) {
        Matcher time = TIME.matcher(text);
        if (!time.matches() || time.group(1).equals("0000")) {
            return Optional.empty();
        }
        try {
            LocalDate day = LocalDate.of(number(time, 1, 0), number(time, 2, 1), number(time, 3, 1));
            if (time.group(4) == null) {
                return Optional.of(
                        day.toString().substring(0, time.group(2) == null ? 4 : time.group(3) == null ? 7 : 10));
            }
            boolean endOfDay = number(time, 4, 0) == 24 && number(time, 5, 0) == 0 && number(time, 6, 0) == 0;
            LocalDateTime local = endOfDay
                    ? day.plusDays(1).atStartOfDay()
                    : day.atTime(number(time, 4, 0), number(time, 5, 0), number(time, 6, 0));
            ZoneOffset offset = time.group(8) == null ? zone.getRules().getOffset(local) : ZoneOffset.of(time.group(8));
            return Optional.of(SECONDS.format(local)
                            + Objects.requireNonNullElse(time.group(7), "")
                            + OFFSET.format(offset))
                    .filter(written -> Math.abs(offset.getTotalSeconds()) <= MAX_OFFSET_SECONDS);
        } catch (DateTimeException invalid) {
            return Optional.empty();
        }
    }

    public static Optional<String> ofDay(String text) {
        Matcher time = OF_DAY.matcher(text);
        return time.matches()
                ? Optional.of(String.format(
                        Locale.ROOT, "%02d:%02d:%02d", number(time, 1, 0), number(time, 2, 0), number(time, 3, 0)))
                : Optional.empty();
    }

    /** Compares two FHIR dateTime values. If one of them has no time of day, only their dates are compared. */
    public static boolean isAfter(String one, String other) {
        boolean bothHaveTime = one.contains("T") && other.contains("T");
        return bothHaveTime
                ? OffsetDateTime.parse(one).isAfter(OffsetDateTime.parse(other))
                : one.split("T", 2)[0].compareTo(other.split("T", 2)[0]) > 0;
    }

    public static String plusMinutes(String instant, long minutes) {
        OffsetDateTime time = OffsetDateTime.parse(instant).plusMinutes(minutes);
        return SECONDS.format(time) + OFFSET.format(time);
    }

    private static int number(Matcher time, int group, int fallback) {
        return time.group(group) == null ? fallback : Integer.parseInt(time.group(group));
    }
}
