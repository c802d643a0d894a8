package health.countersign.gateway.hl7v2.wire;

import java.util.List;
import java.util.regex.Pattern;

/**
 * One repetition of a field, or a component or subcomponent of it. Parts are numbered from 1, and missing parts are
 * empty.
 *
 * @param location the location of its field in the format of ERR-2, such as {@code PID^1^7}
 * @param depth 0 for a repetition, 1 for a component, 2 for a subcomponent
 * @param onRead records in the segment that the repetition has been read
 */
public record Value(String raw, EscapeSequenceDecoder escapes, int depth, String location, Runnable onRead) {
    private static final String NULL = "\"\"";
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}&&[^\\n\\t]]");

    /** Returns whether this is the HL7 null value {@code ""}, which tells the receiver to delete its stored value. */
    public boolean isNull() {
        return raw.contains(NULL) && isEmpty();
    }

    /** Returns whether the value contains only delimiters, spaces and HL7 nulls ({@code ""}). */
    public boolean isEmpty() {
        Delimiters delimiters = escapes.delimiters();
        return raw.chars()
                .allMatch(c -> c <= ' ' || c == '"' || c == delimiters.component() || c == delimiters.subcomponent());
    }

    public List<Value> parts() {
        Delimiters delimiters = escapes.delimiters();
        List<String> parts = depth > 1
                ? List.of(raw)
                : Delimiters.split(raw, depth == 0 ? delimiters.component() : delimiters.subcomponent());
        return parts.stream()
                .map(part -> new Value(part, escapes, depth + 1, location, onRead))
                .toList();
    }

    public Value part(int number) {
        List<Value> parts = parts();
        return number <= parts.size() ? parts.get(number - 1) : new Value("", escapes, depth + 1, location, onRead);
    }

    /**
     * Returns the whole value as unescaped text, keeping its indentation. Delimiter characters are kept as part of the
     * text, because senders often forget to escape them in free text.
     */
    public String lines() {
        markRead();
        return isEmpty() ? "" : CONTROLS.matcher(escapes.unescape(raw)).replaceAll("");
    }

    /** Marks the value as read, so that it is not reported as unmapped. Reading its text does the same. */
    public void markRead() {
        onRead.run();
    }

    /** Returns the whole value as unescaped text, without leading and trailing whitespace. */
    public String text() {
        return lines().strip();
    }

    public String text(int part) {
        return part(part).text();
    }
}
