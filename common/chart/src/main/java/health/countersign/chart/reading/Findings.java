package health.countersign.chart.reading;

import java.util.List;

/** The part of a {@link Reading} that the reader of one resource type contributes. */
record Findings(Group group, Severity severity, List<String> labels, List<String> details) {
    static Findings of(Group group, String label, String... details) {
        return new Findings(group, Severity.NONE, List.of(label), List.of(details));
    }
}
