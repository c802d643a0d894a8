package health.countersign.gateway.hl7v2.map;

import health.countersign.gateway.hl7v2.wire.Value;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The segments, fields and components in {@code ignored-fields.txt}, which are left out without a warning. */
final class IgnoreList {
    private static final Set<String> NAMES = MappingTableReader.read("ignored-fields.txt").stream()
            .flatMap(row -> row.stream().skip(1))
            .collect(Collectors.toUnmodifiableSet());

    private IgnoreList() {}

    static boolean contains(String segment, int field) {
        return NAMES.contains(segment) || NAMES.contains(segment + "-" + field);
    }

    /** Marks the components that the list names for a data type, such as {@code CX}, and returns the value. */
    static Value apply(String type, Value value) {
        List<Value> parts = value.parts();
        IntStream.range(0, parts.size())
                .filter(index -> NAMES.contains(type + "." + (index + 1)))
                .forEach(index -> parts.get(index).markIgnored());
        return value;
    }

    /** Reads a code that the caller translates. Its text and coding system are ignored, because they restate it. */
    static String code(Value value) {
        return value.part(1).isEmpty() ? "" : apply("CODE", value).text(1);
    }
}
