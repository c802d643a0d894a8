package health.countersign.fhir.search;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** A date comparison in a search, such as {@code ge2026-05} (FHIR R4, 3.1.1.4.5). */
public record DateCondition(Prefix prefix, DateInterval interval) {
    /** The comparison operator. {@code ap} is not supported. */
    public enum Prefix {
        EQ,
        NE,
        GT,
        LT,
        GE,
        LE,
        SA,
        EB
    }

    private static final int PREFIX_LENGTH = 2;

    /**
     * Parses a condition. The default prefix is {@code eq}.
     *
     * @throws SearchException if the text is not a valid date condition
     */
    public static DateCondition of(String text) {
        Prefix prefix = Prefix.EQ;
        String date = text;
        if (text.length() > PREFIX_LENGTH && Character.isLetter(text.charAt(0))) {
            prefix = prefix(text.substring(0, PREFIX_LENGTH));
            date = text.substring(PREFIX_LENGTH);
        }
        // Restore the "+" of a time zone, which arrives as a space if the caller did not URL-encode it.
        return new DateCondition(
                prefix,
                DateInterval.of(date.replace(' ', '+'))
                        .orElseThrow(() ->
                                new SearchException("Invalid date. Expected a value such as 2026-05-01, 2026-05 or"
                                        + " 2026-05-01T10:00:00Z, with an optional prefix (" + prefixes() + ").")));
    }

    private static Prefix prefix(String text) {
        try {
            return Prefix.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException unknown) {
            throw new SearchException("Unsupported date prefix. Use one of " + prefixes() + ".");
        }
    }

    private static String prefixes() {
        return Arrays.stream(Prefix.values())
                .map(each -> each.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }

    public boolean matches(DateInterval found) {
        return switch (prefix) {
            case EQ -> interval.contains(found);
            case NE -> !interval.contains(found);
            case GT -> found.high() > interval.high();
            case LT -> found.low() < interval.low();
            case GE -> found.high() > interval.low();
            case LE -> found.low() < interval.high();
            case SA -> found.low() >= interval.high();
            case EB -> found.high() <= interval.low();
        };
    }
}
