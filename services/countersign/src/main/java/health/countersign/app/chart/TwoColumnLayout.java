package health.countersign.app.chart;

import health.countersign.fhir.value.BidiText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Lays out labels and values in two columns. Both columns are wrapped, so that nothing is truncated. */
public final class TwoColumnLayout {
    private static final String INDENT = "  ";

    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\u0085\\u2028\\u2029]+");
    /** The spaces at which a line must not break: before a unit, after a comparator, and inside a date. */
    private static final Pattern NON_BREAKING =
            Pattern.compile("(?<=\\d) (?=[\\p{L}%°])|(?<=[<>≤≥]|\\b[A-Z][a-z]{2}) (?=\\d)|(?<=\\d,) (?=\\d{4}\\b)");

    private final int width;
    private final int leftWidth;
    private final List<String> lines = new ArrayList<>();

    /**
     * Creates an empty layout.
     *
     * @param width the width of the terminal, in characters
     */
    public TwoColumnLayout(int width) {
        this.width = Math.min(120, Math.max(60, width));
        this.leftWidth = this.width * 2 / 5;
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** Adds a heading that starts a new group of rows. */
    void heading(String text) {
        lines.addAll(lines.isEmpty() ? List.of() : List.of(""));
        lines.addAll(wrap(text, width));
    }

    /** Adds a note about the preceding rows. */
    void remark(String text) {
        wrap(text, width - INDENT.length()).forEach(line -> lines.add(INDENT + line));
    }

    /** Adds a line that is never wrapped, so that an id in it can be copied and searched for. */
    void unwrapped(String text) {
        lines.add(INDENT + text);
    }

    void row(String name, String value) {
        List<String> names = wrap(name, leftWidth - 2 * INDENT.length());
        List<String> texts = wrap(value, width - leftWidth);
        for (int i = 0; i < Math.max(names.size(), texts.size()); i++) {
            String row = INDENT + (i < names.size() ? names.get(i) : "");
            lines.add((row
                            + " ".repeat(Math.max(1, leftWidth - visibleLength(row)))
                            + (i < texts.size() ? texts.get(i) : ""))
                    .stripTrailing());
        }
    }

    private static int visibleLength(String text) {
        return text.replace(BidiText.START, "").replace(BidiText.END, "").length();
    }

    private static List<String> wrap(String text, int width) {
        String spaced = BidiText.isolateRest(WHITESPACE.matcher(text).replaceAll(" "));
        return continueIsolates(Pattern.compile("\\S.{0," + (width - 1) + "}(?= |$)|\\S{" + width + "}")
                .matcher(NON_BREAKING.matcher(spaced.strip()).replaceAll("\u00a0"))
                .results()
                .map(line -> line.group().replace('\u00a0', ' '))
                .toList());
    }

    /** Ends an isolate of right-to-left text at each line break, so that it cannot take in the other column. */
    private static List<String> continueIsolates(List<String> wrapped) {
        List<String> balanced = new ArrayList<>();
        boolean isOpen = false;
        for (String part : wrapped) {
            String line = isOpen ? BidiText.START + part : part;
            isOpen = line.lastIndexOf(BidiText.START) > line.lastIndexOf(BidiText.END);
            balanced.add(isOpen ? line + BidiText.END : line);
        }
        return balanced;
    }
}
