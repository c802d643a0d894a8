package health.countersign.store.check;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A position in the checks or their lines, in the order of their arrival. A page starts after its cursor.
 *
 * @param received in epoch milliseconds
 * @param card the check's card, or an empty string for the position before all checks of that millisecond
 */
public record CheckCursor(long received, String card, int line) {
    /** The position before all checks. */
    public static final CheckCursor START = new CheckCursor(0, "", 0);

    private static final Pattern TEXT = Pattern.compile("(\\d{1,18})_([0-9a-f-]{36})_(\\d{1,6})");

    /** Parses the result of {@link #text}. Throws an {@link IllegalArgumentException} for any other string. */
    public static CheckCursor parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("the cursor is malformed");
        }
        return new CheckCursor(Long.parseLong(parts.group(1)), parts.group(2), Integer.parseInt(parts.group(3)));
    }

    public String text() {
        return received + "_" + card + "_" + line;
    }
}
