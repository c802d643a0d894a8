package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.X12Exception;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Parses the numbers and dates of X12 segments. A missing or invalid value causes an {@link X12Exception} that names
 * the element.
 */
public final class ElementParser {
    private static final int DATE_LENGTH = "20260309".length();

    private ElementParser() {}

    /** A range of dates, inclusive at both ends. */
    public record DateRange(LocalDate from, LocalDate to) {
        @Override
        public String toString() {
            return from.equals(to) ? from.toString() : from + " to " + to;
        }
    }

    /**
     * Returns the segment, or throws if it is missing.
     *
     * @param description the segment's name in the implementation guide, such as {@code NM1*85 (billing provider)}
     */
    public static Segment required(Segment segment, String description) {
        if (!segment.exists()) {
            throw X12Exception.invalid("The segment " + description + " is missing.");
        }
        return segment;
    }

    /**
     * Runs a parser for a value that the payer also receives as text, so that a bad value need not reject the claim.
     */
    public static <T> Optional<T> ifValid(Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (X12Exception invalid) {
            return Optional.empty();
        }
    }

    public static String text(Segment segment, int element) {
        if (segment.get(element).isEmpty()) {
            throw X12Exception.invalid(segment.name(element) + " is missing.");
        }
        return segment.get(element);
    }

    static BigDecimal number(Segment segment, int element) {
        return number(text(segment, element), segment.name(element));
    }

    static BigDecimal number(String text, String elementName) {
        if (!text.matches("-?(\\d{1,15}\\.?\\d{0,6}|\\.\\d{1,6})")) {
            throw X12Exception.invalid(
                    "%s is '%s', which is not a valid number (example: 1250.50).".formatted(elementName, text));
        }
        return new BigDecimal(text);
    }

    public static BigDecimal amount(Segment segment, int element) {
        BigDecimal amount = number(segment, element);
        if (amount.stripTrailingZeros().scale() > 2) {
            throw X12Exception.invalid(
                    "%s is '%s', which has more than two decimal places.".formatted(segment.name(element), amount));
        }
        return amount;
    }

    /** Formats an amount for X12, without trailing zeros. */
    public static String format(BigDecimal amount) {
        return amount.stripTrailingZeros().toPlainString();
    }

    /** Formats a FHIR date or dateTime as CCYYMMDD. Returns an empty string unless the value names a day. */
    public static String formatDay(JsonNode date) {
        return date.asText().matches("\\d{4}-\\d{2}-\\d{2}.*")
                ? date.asText().replace("-", "").substring(0, DATE_LENGTH)
                : "";
    }

    /** Cuts a string to the maximum length of an element. */
    public static String shorten(String text, int length) {
        return text.substring(0, Math.min(text.length(), length)).stripTrailing();
    }

    /**
     * Parses a date in the format CCYYMMDD, ignoring an appended time.
     *
     * @param elementName the element name for error messages, such as {@code BHT04}
     */
    public static LocalDate day(String text, String elementName) {
        try {
            return LocalDate.parse(
                    text.matches("\\d{8}(\\d{4})?") ? text.substring(0, DATE_LENGTH) : "",
                    DateTimeFormatter.BASIC_ISO_DATE);
        } catch (DateTimeException invalid) {
            throw X12Exception.invalid(
                    "%s is '%s', which is not a valid CCYYMMDD date (example: 20260309).".formatted(elementName, text));
        }
    }

    /** Parses the dates of a DTP segment in the format D8, DT or RD8. */
    public static DateRange days(Segment dtp) {
        return days(text(dtp, 3), "DTP*" + dtp.get(1));
    }

    static DateRange days(String text, String elementName) {
        int dash = text.indexOf('-', DATE_LENGTH);
        DateRange dateRange = dash < 0
                ? new DateRange(day(text, elementName), day(text, elementName))
                : new DateRange(day(text.substring(0, dash), elementName), day(text.substring(dash + 1), elementName));
        if (dateRange.to.isBefore(dateRange.from)) {
            throw X12Exception.invalid(
                    "%s is '%s', a date range that ends before it begins.".formatted(elementName, text));
        }
        return dateRange;
    }
}
