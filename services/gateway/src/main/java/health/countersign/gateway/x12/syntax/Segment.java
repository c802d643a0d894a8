package health.countersign.gateway.x12.syntax;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One X12 segment. A missing element or component reads as an empty string.
 *
 * @param elements the elements, each as a list of components
 * @param separator the component separator with which the segment was read
 */
public record Segment(String tag, List<List<String>> elements, char separator) {
    public static final Segment NONE = of("");

    /** Creates a segment. Each element is a string, or a list of strings if it has components. */
    public static Segment of(String tag, Object... elements) {
        return new Segment(
                tag,
                Arrays.stream(elements)
                        .map(element -> element instanceof List<?> components
                                ? components.stream().map(String::valueOf).toList()
                                : List.of(String.valueOf(element)))
                        .toList(),
                Delimiters.DEFAULT.component());
    }

    /** Parses one segment that has the default delimiters, and no terminator. */
    public static Segment parse(String text) {
        List<String> parts = List.of(text.split("\\*", -1));
        return of(
                parts.get(0),
                parts.stream().skip(1).map(part -> List.of(part.split(":", -1))).toArray());
    }

    /** Returns the whole text of an element. Elements are numbered from 1, as in the implementation guides. */
    public String get(int element) {
        return rest(element, 1);
    }

    /**
     * Returns the text of an element from a component on. Senders often use the component separator in free text, as
     * in {@code 10:30}, and such a text must not be cut.
     */
    public String rest(int element, int component) {
        return element > elements.size()
                ? ""
                : elements.get(element - 1).stream()
                        .skip(component - 1L)
                        .collect(Collectors.joining(String.valueOf(separator)))
                        .strip();
    }

    /** Returns a copy without white space around its components. */
    public Segment stripped() {
        return new Segment(
                tag,
                IntStream.rangeClosed(1, elements.size())
                        .mapToObj(this::components)
                        .toList(),
                separator);
    }

    /** Returns a copy with another value in one element. The value is a string, or a list of components. */
    public Segment with(int element, Object value) {
        List<List<String>> copy = new ArrayList<>(elements);
        while (copy.size() < element) {
            copy.add(List.of(""));
        }
        copy.set(element - 1, of(tag, value).elements().get(0));
        return new Segment(tag, List.copyOf(copy), separator);
    }

    public String get(int element, int component) {
        List<String> components = components(element);
        return component > components.size() ? "" : components.get(component - 1);
    }

    public List<String> components(int element) {
        return element > elements.size()
                ? List.of()
                : elements.get(element - 1).stream().map(String::strip).toList();
    }

    public boolean is(String wanted) {
        return tag.equals(wanted);
    }

    public boolean is(String wanted, String qualifier) {
        return is(wanted) && get(1).equals(qualifier);
    }

    public boolean exists() {
        return !tag.isEmpty();
    }

    /** Returns the name of an element, such as {@code CLM02}. */
    public String name(int element) {
        return tag + (element < 10 ? "0" : "") + element;
    }
}
