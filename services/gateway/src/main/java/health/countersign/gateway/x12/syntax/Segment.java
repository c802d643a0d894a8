package health.countersign.gateway.x12.syntax;

import java.util.Arrays;
import java.util.List;

/**
 * One segment of X12. What it does not have is the empty text.
 *
 * @param elements each with its components
 */
public record Segment(String tag, List<List<String>> elements) {
    public static final Segment NONE = new Segment("", List.of());

    /** Each element is a text, or a list of texts if it has components. */
    public static Segment of(String tag, Object... elements) {
        return new Segment(
                tag,
                Arrays.stream(elements)
                        .map(element -> element instanceof List<?> components
                                ? components.stream().map(String::valueOf).toList()
                                : List.of(String.valueOf(element)))
                        .toList());
    }

    /** Elements count from 1, as in the implementation guides. */
    public String get(int element) {
        return get(element, 1);
    }

    public String get(int element, int component) {
        List<String> components = components(element);
        return component > components.size() ? "" : components.get(component - 1);
    }

    public List<String> components(int element) {
        return element > elements.size() ? List.of() : elements.get(element - 1);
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

    /** Such as {@code CLM02}. */
    public String name(int element) {
        return tag + (element < 10 ? "0" : "") + element;
    }
}
