package health.countersign.fhir.value;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/**
 * Parses timestamps with the same results as {@link OffsetDateTime#parse}. Nearly every resource has several, and the
 * JDK's general parser is about ten times slower, so this class reads the common layouts directly.
 */
public final class TimestampParser {
    private static final String SECONDS = "0000-00-00T00:00:00";
    private static final String MILLIS = ".000";
    private static final String OFFSET = "00:00";

    private TimestampParser() {}

    /**
     * Parses an ISO 8601 date and time with an offset.
     *
     * @throws java.time.DateTimeException if the string is not such a timestamp
     */
    public static Instant parse(String text) {
        boolean hasMillis = hasLayout(text, SECONDS.length(), MILLIS);
        int zone = SECONDS.length() + (hasMillis ? MILLIS.length() : 0);
        boolean utc = text.length() == zone + 1 && text.charAt(zone) == 'Z';
        if (!hasLayout(text, 0, SECONDS) || !(utc || endsWithOffset(text, zone))) {
            return OffsetDateTime.parse(text).toInstant();
        }
        return LocalDateTime.of(
                        number(text, 0, 4),
                        number(text, 5, 2),
                        number(text, 8, 2),
                        number(text, 11, 2),
                        number(text, 14, 2),
                        number(text, 17, 2),
                        hasMillis ? number(text, 20, 3) * 1_000_000 : 0)
                .toInstant(utc ? ZoneOffset.UTC : offset(text, zone));
    }

    private static boolean endsWithOffset(String text, int start) {
        return text.length() == start + 1 + OFFSET.length()
                && (text.charAt(start) == '+' || text.charAt(start) == '-')
                && hasLayout(text, start + 1, OFFSET);
    }

    private static ZoneOffset offset(String text, int start) {
        int sign = text.charAt(start) == '-' ? -1 : 1;
        return ZoneOffset.ofHoursMinutes(sign * number(text, start + 1, 2), sign * number(text, start + 4, 2));
    }

    /** Returns whether the string continues as the layout does, in which {@code 0} stands for any digit. */
    private static boolean hasLayout(String text, int start, String layout) {
        boolean matches = text.length() >= start + layout.length();
        for (int i = 0; matches && i < layout.length(); i++) {
            char c = text.charAt(start + i);
            matches = layout.charAt(i) == '0' ? c >= '0' && c <= '9' : c == layout.charAt(i);
        }
        return matches;
    }

    private static int number(String text, int start, int digits) {
        return Integer.parseInt(text, start, start + digits, 10);
    }
}
