package health.countersign.clinical.cds;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Escapes text for GitHub Flavored Markdown, so that text from a record cannot become a link, an image or HTML. */
final class Markdown {
    /** Matches inline markup, and the characters by which a renderer recognizes a bare URL or an email address. */
    private static final Pattern INLINE = Pattern.compile("[\\\\`*_{}\\[\\]#|~$@]|:(?=//)|(?i)(?<=www)\\.");

    /** Matches a start of a line that would begin a list, a rule or a heading's underline. */
    private static final Pattern BLOCK = Pattern.compile("^(?:([-+=])|(\\d+)([.)])(?= |$))");

    private static final Pattern SPACE = Pattern.compile("(?U)[\\s\\p{Cc}]+");

    private Markdown() {}

    /** Returns a text as one line of Markdown that renders as that text. */
    static String escape(String text) {
        String line = oneLine(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        return BLOCK.matcher(INLINE.matcher(line).replaceAll("\\\\$0")).replaceFirst("$2\\\\$1$3");
    }

    /** Returns each line of a text as an escaped paragraph. */
    static String paragraphs(String text) {
        return text.lines()
                .map(Markdown::escape)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n\n"));
    }

    static String oneLine(String text) {
        return SPACE.matcher(text).replaceAll(" ").strip();
    }
}
