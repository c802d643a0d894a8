package health.countersign.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of the manual, or the text between one of its headings and the next heading of any level. */
record ManualSection(Path page, String text) {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ ");
    private static final Pattern CELL_BORDER = Pattern.compile("(?<!\\\\)\\|");
    private static final Pattern CODE_SPAN = Pattern.compile("`([^`]+)`");
    private static final Pattern SECTION_LINK = Pattern.compile("]\\(([^):]*#[^)]+)\\)");

    /** Returns a whole page without its code blocks. The path is relative to the repository's root. */
    static ManualSection page(String path) {
        return read(Path.of("../..").resolve(path));
    }

    /** Returns the text of each code span. */
    static List<String> codeSpans(String markdown) {
        return CODE_SPAN.matcher(markdown).results().map(span -> span.group(1)).toList();
    }

    /** Returns the section that a link on this page leads to, such as {@code #kafka} or {@code limits.md#x12}. */
    ManualSection follow(String link) {
        String[] target = link.split("#", 2);
        ManualSection whole = read(target[0].isEmpty() ? page : page.resolveSibling(target[0]));
        return HEADING.splitAsStream(whole.text)
                .filter(section -> anchorOf(section).equals(target[1]))
                .map(section -> new ManualSection(whole.page, section))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(page + " links to the missing section " + link));
    }

    /** Returns the sections that the links in a passage of this page lead to. */
    List<ManualSection> linkedFrom(String markdown) {
        return SECTION_LINK
                .matcher(markdown)
                .results()
                .map(link -> follow(link.group(1)))
                .toList();
    }

    /** Returns the cells of each body row, for all tables whose first column heading starts with the given word. */
    List<List<String>> rows(String firstHeading) {
        List<List<String>> rows = new ArrayList<>();
        for (String paragraph : text.split("\n\n", -1)) {
            if (paragraph.startsWith("| " + firstHeading)) {
                paragraph.lines().skip(2).map(ManualSection::cells).forEach(rows::add);
            }
        }
        return rows;
    }

    private static List<String> cells(String row) {
        return Stream.of(CELL_BORDER.split(row, -1)).skip(1).map(String::strip).toList();
    }

    private static String anchorOf(String section) {
        String heading = section.lines().findFirst().orElse("");
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static ManualSection read(Path page) {
        try {
            String text = CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
            return new ManualSection(page.normalize(), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
