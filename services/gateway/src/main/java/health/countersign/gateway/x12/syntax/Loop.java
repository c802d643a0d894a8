package health.countersign.gateway.x12.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Segments that belong together, such as those of a subscriber or of a service line. */
public record Loop(List<Segment> segments) {
    public static final Loop NONE = new Loop(List.of());

    public Segment first(String tag) {
        return all(tag).findFirst().orElse(Segment.NONE);
    }

    public Segment first(String tag, String qualifier) {
        return all(tag).filter(segment -> segment.is(tag, qualifier))
                .findFirst()
                .orElse(Segment.NONE);
    }

    /** Returns the first NM1 segment with the given entity code, and the segments up to the next NM1. */
    public Loop party(String entity) {
        return split("NM1").stream()
                .filter(party -> party.first("NM1", entity).exists())
                .findFirst()
                .orElse(NONE);
    }

    public Stream<Segment> all(String tag) {
        return segments.stream().filter(segment -> segment.is(tag));
    }

    /** Returns the segments that have one of the given tags, in their original order. */
    public List<Segment> only(String... tags) {
        List<String> wanted = List.of(tags);
        return segments.stream()
                .filter(segment -> wanted.contains(segment.tag()))
                .toList();
    }

    /** Returns the leading segments of this loop, stopping before the first segment whose tag is in {@code tags}. */
    public Loop before(String... tags) {
        List<String> ends = List.of(tags);
        return new Loop(segments.stream()
                .takeWhile(segment -> !ends.contains(segment.tag()))
                .toList());
    }

    /**
     * Splits the segments into loops, starting a new loop at each segment with the given tag. Segments that come before
     * the first such segment are omitted.
     */
    public List<Loop> split(String tag) {
        return split(segment -> segment.is(tag));
    }

    public List<Loop> split(Predicate<Segment> startsLoop) {
        List<List<Segment>> loops = new ArrayList<>();
        for (Segment segment : segments) {
            if (startsLoop.test(segment)) {
                loops.add(new ArrayList<>());
            }
            if (!loops.isEmpty()) {
                loops.get(loops.size() - 1).add(segment);
            }
        }
        return loops.stream().map(loop -> new Loop(List.copyOf(loop))).toList();
    }
}
