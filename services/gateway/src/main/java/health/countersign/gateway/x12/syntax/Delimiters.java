package health.countersign.gateway.x12.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The delimiter characters of an X12 interchange. The acknowledgments for an interchange are written with the same
 * delimiters.
 */
public record Delimiters(char element, char component, char repetition, char segment) {
    public static final Delimiters DEFAULT = new Delimiters('*', ':', '^', '~');

    /**
     * Formats a segment as one line of text. Any delimiter character within a value is replaced by a space, because X12
     * has no way to escape it.
     */
    public String write(Segment source) {
        List<String> elements = new ArrayList<>(List.of(source.tag()));
        source.elements()
                .forEach(components -> elements.add(
                        join(components.stream().map(this::sanitize).toList(), component)));
        return join(elements, element) + terminator();
    }

    /** Returns delimiters whose component separator occurs in none of the segments, if there is such a character. */
    public Delimiters withUnusedComponentSeparator(List<Segment> segments) {
        String used = segments.stream()
                .flatMap(each -> each.elements().stream())
                .flatMap(List::stream)
                .collect(Collectors.joining("", "" + element + component + repetition + segment, ""));
        return Stream.of('>', '<', '|', '!', '\\')
                .filter(candidate -> used.indexOf(candidate) < 0)
                .findFirst()
                .map(candidate -> new Delimiters(element, candidate, repetition, segment))
                .orElse(this);
    }

    String terminator() {
        return segment == '\n' ? "\n" : segment + "\n";
    }

    String sanitize(String value) {
        return value.replace(element, ' ')
                .replace(component, ' ')
                .replace(segment, ' ')
                .replaceAll("\\p{Cntrl}", " ");
    }

    private static String join(List<String> parts, char delimiter) {
        int end = parts.size();
        while (end > 0 && parts.get(end - 1).isEmpty()) {
            end--;
        }
        return String.join(String.valueOf(delimiter), parts.subList(0, end));
    }
}
