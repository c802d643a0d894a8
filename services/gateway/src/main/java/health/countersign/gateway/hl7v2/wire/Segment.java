package health.countersign.gateway.hl7v2.wire;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One segment of a message. Fields are numbered from 1, as in the standard, and missing fields are empty. The segment
 * remembers which values have been read as text, so that the others can be reported. Not thread-safe.
 */
public final class Segment {
    private final List<String> fields;
    private final int sequence;
    private final EscapeSequenceDecoder escapes;
    private final ReadTracker tracker = new ReadTracker();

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
                        new Position(field, index + 1, 0, 0),
                        location(field),
                        Optional.of(tracker)))
                .toList();
    }

    /** Returns the populated fields, repetitions, components and subcomponents that were neither read nor ignored. */
    public Stream<Position> unread() {
        return IntStream.range(1, fields.size())
                .filter(field -> !fields.get(field).isEmpty() && !values(field).isEmpty())
                .boxed()
                .flatMap(field -> tracker.unread(new Position(field, 0, 0, 0), () -> all(field)));
    }

    /** Returns whether the value at a position has been {@linkplain Value#markIgnored marked as ignored}. */
    public boolean isIgnored(Position position) {
        return tracker.isIgnored(position);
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

    /** Returns the field's first repetition as a view whose reads are not recorded. */
    public Value peek(int field) {
        return first(field).peek();
    }

    /** Returns the first component of a coded field in upper case, without recording the read. */
    public String peekCode(int field) {
        return peek(field).text(1).toUpperCase(Locale.ROOT);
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
