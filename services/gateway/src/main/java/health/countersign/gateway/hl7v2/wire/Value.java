package health.countersign.gateway.hl7v2.wire;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One repetition of a field, or a component or subcomponent of it. Parts are numbered from 1, and missing parts are
 * empty.
 *
 * @param location the location of its field in the format of ERR-2, such as {@code PID^1^7}
 * @param tracker records which values have been read; empty for the view that {@link #peek} returns
 */
public record Value(
        String raw, EscapeSequenceDecoder escapes, Position position, String location, Optional<ReadTracker> tracker) {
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
        List<String> parts = rawParts();
        return IntStream.rangeClosed(1, parts.size())
                .mapToObj(number -> part(parts, number))
                .toList();
    }

    public Value part(int number) {
        return part(rawParts(), number);
    }

    private Value part(List<String> parts, int number) {
        return new Value(
                number <= parts.size() ? parts.get(number - 1) : "", escapes, position.part(number), location, tracker);
    }

    /** Returns the first of the given parts that is not empty, or an empty value. The other parts stay unread. */
    public Value firstPart(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(this::part)
                .filter(part -> !part.isEmpty())
                .findFirst()
                .orElseGet(() -> part(numbers[0]));
    }

    private List<String> rawParts() {
        Delimiters delimiters = escapes.delimiters();
        return position.subcomponent() > 0
                ? List.of(raw)
                : Delimiters.split(raw, position.component() == 0 ? delimiters.component() : delimiters.subcomponent());
    }

    /** Returns a view whose reads are not recorded. Use it to inspect a value that may not reach the record. */
    public Value peek() {
        return new Value(raw, escapes, position, location, Optional.empty());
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
        tracker.filter(reads -> !isEmpty()).ifPresent(reads -> reads.markRead(position));
    }

    /** Marks those parts as read that only repeat the same part of another value. */
    public void markRepeated(Value other) {
        List<Value> own = parts();
        List<String> others = other.rawParts();
        IntStream.range(0, Math.min(own.size(), others.size()))
                .filter(index ->
                        own.get(index).raw.strip().equals(others.get(index).strip()))
                .forEach(index -> own.get(index).markRead());
    }

    /** Marks the value as one that is left out without a warning. */
    public void markIgnored() {
        tracker.filter(reads -> !isEmpty()).ifPresent(reads -> reads.markIgnored(position));
    }

    /** Returns the whole value as unescaped text, without leading and trailing whitespace. */
    public String text() {
        return lines().strip();
    }

    public String text(int part) {
        return part(part).text();
    }
}
