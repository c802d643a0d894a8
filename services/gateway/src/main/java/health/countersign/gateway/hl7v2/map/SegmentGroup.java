package health.countersign.gateway.hl7v2.map;

import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An ordered group of related segments of an HL7 v2 message. */
record SegmentGroup(List<Segment> segments) {
    static SegmentGroup of(Segment... segments) {
        return new SegmentGroup(List.of(segments));
    }

    Segment head() {
        return segments.get(0);
    }

    Optional<Segment> first(String name) {
        return all(name).stream().findFirst();
    }

    Segment required(String name) {
        return first(name)
                .orElseThrow(() -> new InvalidMessageException(
                        Hl7Error.Code.SEGMENT, name + "^1", "The segment " + name + " is missing."));
    }

    List<Segment> all(String name) {
        return segments.stream().filter(segment -> segment.is(name)).toList();
    }

    /** Returns the first value of a field in the first segment with the given name, if there is one. */
    Optional<Value> value(String name, int field) {
        return first(name).flatMap(segment -> segment.values(field).stream().findFirst());
    }

    String text(String name, int field) {
        return value(name, field).map(value -> value.text(1)).orElse("");
    }

    /**
     * Splits the segments into groups, starting a new group at each segment with the given name. Segments that come
     * before the first such segment are omitted.
     */
    List<SegmentGroup> split(String name) {
        return split((earlier, segment) -> segment.is(name));
    }

    /** Returns one group per order: an ORC with the following OBR, or an OBR alone. */
    List<SegmentGroup> orders() {
        return orders("OBR");
    }

    /** Returns one group per order: an ORC with the following detail segment, such as RXA, or that segment alone. */
    List<SegmentGroup> orders(String detail) {
        return split((earlier, segment) -> segment.is("ORC")
                || (segment.is(detail) && (earlier.isEmpty() || earlier.stream().anyMatch(other -> other.is(detail)))));
    }

    private List<SegmentGroup> split(BiFunction<List<Segment>, Segment, Boolean> startsGroup) {
        List<List<Segment>> groups = new ArrayList<>();
        for (Segment segment : segments) {
            if (startsGroup.apply(groups.isEmpty() ? List.of() : groups.get(groups.size() - 1), segment)) {
                groups.add(new ArrayList<>());
            }
            if (!groups.isEmpty()) {
                groups.get(groups.size() - 1).add(segment);
            }
        }
        return groups.stream().map(SegmentGroup::new).toList();
    }

    /** Returns the leading segments of this group, stopping before the first segment whose name is in {@code names}. */
    SegmentGroup before(String... names) {
        return new SegmentGroup(segments.stream()
                .takeWhile(segment -> !List.of(names).contains(segment.name()))
                .toList());
    }

    SegmentGroup with(List<Segment> others) {
        return new SegmentGroup(
                Stream.concat(segments.stream(), others.stream()).toList());
    }

    /** Returns the text of the group's NTE segments. */
    String notes() {
        return all("NTE").stream()
                .map(note -> note.lines(3))
                .collect(Collectors.joining("\n"))
                .strip();
    }
}
