package health.countersign.gateway.hl7v2.wire;

import java.util.List;
import java.util.stream.Collectors;

/** One segment of a message. Fields count from 1, as the standard has them; those that are not there are empty. */
public final class Segment {
    private final List<String> fields;
    private final int sequence;
    private final Escapes escapes;

    /** @param sequence which of the message's segments of this name it is, from 1 */
    Segment(String line, int sequence, Escapes escapes) {
        this.fields = Delimiters.split(line, escapes.delimiters().field());
        if (name().equals("MSH")) {
            fields.add(1, ""); // MSH-1 is the separator itself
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

    /** A field as ERR-2 names it. */
    public String place(int field) {
        return name() + "^" + sequence + "^" + field;
    }

    /** All repetitions of a field; one that is empty if it is not there. */
    public List<Value> all(int field) {
        return Delimiters.split(
                        field < fields.size() ? fields.get(field) : "",
                        escapes.delimiters().repetition())
                .stream()
                .map(raw -> new Value(raw, escapes, 0, place(field)))
                .toList();
    }

    /** The repetitions that have a value. */
    public List<Value> values(int field) {
        return all(field).stream().filter(value -> !value.isEmpty()).toList();
    }

    public Value first(int field) {
        return all(field).get(0);
    }

    /** The first component of the first repetition. */
    public String text(int field) {
        return first(field).text(1);
    }

    /** The repetitions of a text, each in a line. */
    public String lines(int field) {
        return all(field).stream().map(Value::lines).collect(Collectors.joining("\n"));
    }

    /** All that it says, whatever empty fields follow. */
    public String content() {
        return String.join("|", fields).replaceAll("[|^&]++(?![^|])", "|").replaceAll("\\|$", "");
    }
}
