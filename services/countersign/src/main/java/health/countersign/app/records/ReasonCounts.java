package health.countersign.app.records;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts the FHIR entries that a report must mention, grouped by reason, such as an unsupported resource type. For each
 * reason, it keeps the first entry as an example.
 */
public final class ReasonCounts {
    private final NavigableMap<String, Count> counts = new TreeMap<>();
    private final int maxReasons;

    private record Count(long number, String first) {}

    /** Creates a counter that retains only the first {@code maxReasons} reasons in alphabetical order. */
    public ReasonCounts(int maxReasons) {
        this.maxReasons = maxReasons;
    }

    /** Counts {@code number} more entries, of which {@code entry} is the first. */
    public void add(String reason, String entry, long number) {
        counts.merge(
                reason,
                new Count(number, entry),
                (one, other) -> new Count(one.number() + other.number(), one.first()));
        if (counts.size() > maxReasons) {
            counts.pollLastEntry();
        }
    }

    /**
     * Returns one line per reason. Each line gives the number of affected entries, then the reason, and then an example
     * entry in parentheses. For example, {@code 3 its type is not supported: Slot (such as entry 2 of a.json)} reports
     * three entries of an unsupported type.
     */
    public Stream<String> lines() {
        return counts.entrySet().stream().map(reason -> line(reason.getKey(), reason.getValue()));
    }

    private static String line(String reason, Count count) {
        return "%,d  %s (%s%s)".formatted(count.number(), reason, count.number() > 1 ? "such as " : "", count.first());
    }
}
