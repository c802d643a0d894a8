package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The period of a Consent's provision.
 *
 * @param from the start of the period; {@link Instant#MIN} if it has none
 * @param until the end of the period, exclusive; {@link Instant#MAX} if it has none
 */
record ConsentPeriod(Instant from, Instant until) {

    private static final int YEAR = 4;
    private static final int MONTH = 7;
    private static final int DAY = 10;

    /** Reads {@code provision.period}. Returns empty if it is malformed. */
    static Optional<ConsentPeriod> of(JsonNode period) {
        if (!period.isMissingNode() && !period.isObject()) {
            return Optional.empty();
        }
        try {
            Instant from = period.has("start") ? toInstant(period.path("start").asText(), 0) : Instant.MIN;
            Instant until = period.has("end") ? toInstant(period.path("end").asText(), 1) : Instant.MAX;
            return Optional.of(new ConsentPeriod(from, until));
        } catch (DateTimeException unreadable) {
            return Optional.empty();
        }
    }

    boolean isOrdered() {
        return !until.isBefore(from);
    }

    /** Returns the period with the precision that a header has. */
    ConsentPeriod inMillis() {
        return new ConsentPeriod(from.truncatedTo(ChronoUnit.MILLIS), until.truncatedTo(ChronoUnit.MILLIS));
    }

    /**
     * Converts a FHIR date or dateTime to an instant. A value with a time of day is converted exactly. A year, month or
     * date becomes the start of that year, month or day in UTC.
     *
     * @param shift how many years, months or days to add, depending on the value's precision. For example, {@code
     *     2026-03} with a shift of 1 becomes the start of April. Ignored if the value has a time of day.
     */
    private static Instant toInstant(String text, int shift) {
        if (text.length() > DAY) {
            return OffsetDateTime.parse(text).toInstant();
        }
        LocalDate day = switch (text.length()) {
            case YEAR -> Year.parse(text).plusYears(shift).atDay(1);
            case MONTH -> YearMonth.parse(text).plusMonths(shift).atDay(1);
            default -> LocalDate.parse(text).plusDays(shift);
        };
        return day.atStartOfDay(ZoneOffset.UTC).toInstant();
    }
}
