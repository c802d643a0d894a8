package health.countersign.lab.load;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The work of some processes during a measurement.
 *
 * @param byProcess the counts by process name, in the order of the output; a count is absent if the process
 *     does not offer it, and NaN if it could not be read
 */
public record WorkCounts(Map<String, Map<WorkKind, Double>> byProcess) {

    /** Returns the sums over all processes. A sum is NaN if one of its counts could not be read. */
    public Map<WorkKind, Double> totals() {
        Map<WorkKind, Double> totals = new EnumMap<>(WorkKind.class);
        byProcess.values().forEach(counts -> counts.forEach((kind, count) -> totals.merge(kind, count, Double::sum)));
        return totals;
    }

    /**
     * Returns a table of the work per item, or no lines if nothing was counted.
     *
     * @param item the name of one item, such as {@code change}
     */
    List<String> lines(int items, String item) {
        if (totals().isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add(row("work per " + item, WorkKind::heading));
        byProcess.forEach((name, counts) -> lines.add(row("  " + name, kind -> cell(counts.get(kind), items))));
        lines.add(row("  total", kind -> cell(totals().get(kind), items)));
        return List.copyOf(lines);
    }

    private static String row(String label, Function<WorkKind, String> cells) {
        return Stream.of(WorkKind.values())
                .map(kind -> (" %" + kind.heading().length() + "s").formatted(cells.apply(kind)))
                .collect(Collectors.joining("", "%-26s".formatted(label), ""));
    }

    private static String cell(Double count, int items) {
        return count == null || count.isNaN()
                ? "-"
                : String.format(Locale.ROOT, count / items < 100 ? "%.2f" : "%,.0f", count / items);
    }
}
