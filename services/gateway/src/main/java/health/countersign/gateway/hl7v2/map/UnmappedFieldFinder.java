package health.countersign.gateway.hl7v2.map;

import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.hl7v2.wire.Segment;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the populated fields of a translated message that no mapper has read. A field is therefore reported by default,
 * and a mapper cannot drop one by overlooking it. The fields in {@code ignored-fields.txt} are exempt.
 */
final class UnmappedFieldFinder {

    private static final int MAX_NAMED_FIELDS = 60;

    /** Field names such as {@code PID-1}, and the names of segments that are ignored as a whole. */
    private static final Set<String> IGNORED = MappingTableReader.read("ignored-fields.txt").stream()
            .flatMap(row -> row.stream().skip(1))
            .collect(Collectors.toUnmodifiableSet());

    private UnmappedFieldFinder() {}

    /** Returns one warning for each kind of segment that has unmapped fields. Call it after all mappers have run. */
    static List<Hl7Error> warnings(Hl7Message message) {
        Map<String, String> firstLocations = new LinkedHashMap<>();
        Map<String, SortedSet<Integer>> unmapped = new HashMap<>();
        for (Segment segment : message.segments()) {
            String name = segment.name();
            for (int field : IGNORED.contains(name) ? List.<Integer>of() : segment.unreadFields()) {
                if (!IGNORED.contains(name + "-" + field)) {
                    firstLocations.putIfAbsent(name, segment.location(field));
                    unmapped.computeIfAbsent(name, key -> new TreeSet<>()).add(field);
                }
            }
        }
        return firstLocations.entrySet().stream()
                .map(first -> new Hl7Error(
                        Hl7Error.Code.INTERNAL,
                        first.getValue(),
                        describe(first.getKey(), unmapped.get(first.getKey()))))
                .toList();
    }

    private static String describe(String segment, SortedSet<Integer> fields) {
        String names = fields.stream()
                .limit(MAX_NAMED_FIELDS)
                .map(field -> segment + "-" + field)
                .collect(Collectors.joining(", "));
        int more = fields.size() - MAX_NAMED_FIELDS;
        return "Not written to the record: " + names + (more > 0 ? " and " + more + " more fields." : ".");
    }
}
