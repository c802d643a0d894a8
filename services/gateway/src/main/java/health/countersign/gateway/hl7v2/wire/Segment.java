package health.countersign.gateway.hl7v2.wire;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One segment of a message. Fields are numbered from 1, as in the standard, and missing fields are empty. The segment
 * remembers which values have been read as text, so that the others can be reported. Not thread-safe.
 */
public final class Segment {
    private final List<String> fields;
    private final int sequence;
    private final EscapeSequenceDecoder escapes;
    private final Set<Position> read = new HashSet<>();

    /** The position of one repetition of a field. */
    private record Position(int field, int repetition) {}

    /**
     * Parses a segment.
     *
     * @param sequence its position among the message's segments with the same name, from 1
     */
    Segment(String line, int sequence, EscapeSequenceDecoder escapes) {
        this.fields = Delimiters.split(line, escapes.delimiters().field());
        if (name().equals("MSH")) {
            fields.add(1, ""); // The split omits MSH-1 (the field separator itself), so insert a placeholder.
        }
        this.sequence = sequence;
        this.escapes = escapes;
    }

    public String name() {
        return fields.get(0);
    }

    public boolean is(String name) {
        return name().equals(name);
    }

    /** Returns the location of a field in the format of ERR-2. */
    public String location(int field) {
        return name() + "^" + sequence + "^" + field;
    }

    /** Returns all repetitions of a field, or one empty value if the field is missing. */
    public List<Value> all(int field) {
        List<String> repetitions = Delimiters.split(
                field < fields.size() ? fields.get(field) : "",
                escapes.delimiters().repetition());
        return IntStream.range(0, repetitions.size())
                .mapToObj(index -> new Value(
                        repetitions.get(index),
                        escapes,
                        0,
                        location(field),
                        () -> read.add(new Position(field, index))))
                .toList();
    }

    /** Returns the numbers of the fields that have a non-empty repetition that nobody has read as text. */
    public List<Integer> unreadFields() {
        return IntStream.range(1, fields.size())
                .filter(this::hasUnreadValue)
                .boxed()
                .toList();
    }

    private boolean hasUnreadValue(int field) {
        List<Value> repetitions = all(field);
        return IntStream.range(0, repetitions.size())
                .anyMatch(index -> !repetitions.get(index).isEmpty() && !read.contains(new Position(field, index)));
    }

    /** Returns the non-empty repetitions of a field. */
    public List<Value> values(int field) {
        return all(field).stream().filter(value -> !value.isEmpty()).toList();
    }

    public Value first(int field) {
        return all(field).get(0);
    }

    /** Returns the first component of the field's first repetition. */
    public String text(int field) {
        return first(field).text(1);
    }

    /** Returns the repetitions of a text field, one per line. */
    public String lines(int field) {
        return all(field).stream().map(Value::lines).collect(Collectors.joining("\n"));
    }

    /** Returns the segment's text, without trailing empty fields and components. */
    public String content() {
        return String.join("|", fields).replaceAll("[|^&]++(?![^|])", "|").replaceAll("\\|$", "");
    }
}
