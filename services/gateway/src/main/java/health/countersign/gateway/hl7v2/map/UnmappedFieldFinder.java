package health.countersign.gateway.hl7v2.map;

import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.hl7v2.wire.Position;
import health.countersign.gateway.hl7v2.wire.Segment;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the populated fields, repetitions and components of a translated message that no mapper has read. A value is
 * therefore reported by default, and a mapper cannot drop one by overlooking it. The {@link IgnoreList} is exempt.
 */
final class UnmappedFieldFinder {
    private static final int MAX_NAMES = 100;
    /** Treats the same component of different repetitions as equal, because it has one name. */
    private static final Comparator<Position> ORDER = Comparator.comparingInt(Position::field)
            .thenComparingInt(Position::component)
            .thenComparingInt(Position::subcomponent)
            .thenComparingInt(position -> position.component() == 0 ? position.repetition() : 0);

    private UnmappedFieldFinder() {}

    /** Returns one warning for each kind of segment that has unmapped values. Call it after all mappers have run. */
    static List<Hl7Error> warnings(Hl7Message message) {
        Map<String, String> firstLocations = new LinkedHashMap<>();
        Map<String, NavigableSet<Position>> unmapped = new HashMap<>();
        for (Segment segment : message.segments()) {
            String name = segment.name();
            segment.unread()
                    .filter(position -> !IgnoreList.contains(name, position.field()))
                    .forEach(position -> {
                        firstLocations.putIfAbsent(name, segment.location(position.field()));
                        NavigableSet<Position> positions = unmapped.computeIfAbsent(name, key -> new TreeSet<>(ORDER));
                        positions.add(position);
                        if (positions.size() > MAX_NAMES + 1) {
                            positions.pollLast();
                        }
                    });
        }
        return firstLocations.entrySet().stream()
                .map(first -> new Hl7Error(
                        Hl7Error.Code.INTERNAL,
                        first.getValue(),
                        describe(first.getKey(), unmapped.get(first.getKey()))))
                .toList();
    }

    private static String describe(String segment, Set<Position> positions) {
        String names = positions.stream()
                .limit(MAX_NAMES)
                .map(position -> position.name(segment))
                .collect(Collectors.joining(", "));
        return "Not written to the record: " + names + (positions.size() > MAX_NAMES ? " and later values." : ".");
    }
}
