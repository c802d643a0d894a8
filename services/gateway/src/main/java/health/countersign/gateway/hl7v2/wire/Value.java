package health.countersign.gateway.hl7v2.wire;

import java.util.List;
import java.util.regex.Pattern;

/**
 * One repetition of a field, or a part of one. Parts count from 1; those that are not there are empty.
 *
 * @param place its field, as ERR-2 names it: {@code PID^1^7}
 * @param depth 0 for a repetition, 1 for a component, 2 for a subcomponent
 */
public record Value(String raw, Escapes escapes, int depth, String place) {
    private static final String NULL = "\"\"";
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}&&[^\\n\\t]]");

    /** Whether it is {@code ""}, which tells the receiver to remove what it has. */
    public boolean isNull() {
        return raw.contains(NULL) && isEmpty();
    }

    /** Whether it has nothing but delimiters, spaces and nulls. */
    public boolean isEmpty() {
        Delimiters marks = escapes.delimiters();
        return raw.chars().allMatch(c -> c <= ' ' || c == '"' || c == marks.component() || c == marks.subcomponent());
    }

    public List<Value> parts() {
        Delimiters marks = escapes.delimiters();
        List<String> parts =
                depth > 1 ? List.of(raw) : Delimiters.split(raw, depth == 0 ? marks.component() : marks.subcomponent());
        return parts.stream()
                .map(part -> new Value(part, escapes, depth + 1, place))
                .toList();
    }

    public Value part(int number) {
        List<Value> parts = parts();
        return number <= parts.size() ? parts.get(number - 1) : new Value("", escapes, depth + 1, place);
    }

    /** All of it as text, with its indentation. Delimiters in it stay: senders forget to escape them in texts. */
    public String lines() {
        return isEmpty() ? "" : CONTROLS.matcher(escapes.undo(raw)).replaceAll("");
    }

    /** The same without spaces around it. */
    public String text() {
        return lines().strip();
    }

    public String text(int part) {
        return part(part).text();
    }
}
