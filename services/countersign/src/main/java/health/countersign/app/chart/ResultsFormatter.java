package health.countersign.app.chart;

import health.countersign.fhir.reading.ClinicalTime;
import health.countersign.fhir.reading.Group;
import health.countersign.fhir.reading.ResourceReader;
import health.countersign.fhir.reading.ResultSeries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats the latest result of each test with its other values. A critical value is never left out. */
record ResultsFormatter(PatientChart chart, SectionWriter sections) {
    private static final int MAX_TESTS = 12;
    private static final int MAX_OTHER_LABORATORY_VALUES = 4;
    private static final int MAX_OTHER_VALUES = 2;

    void write() {
        List<ResultSeries<ChartEntry>> tests =
                ResultSeries.group(chart.of("Observation"), ChartEntry::resource, chart.context());
        if (tests.isEmpty()) {
            sections.write("Results", List.of(), MAX_TESTS);
        }
        write("Laboratory results", tests, Group.LABORATORY, MAX_OTHER_LABORATORY_VALUES);
        write("Vital signs", tests, Group.VITAL_SIGNS, MAX_OTHER_VALUES);
        write("Other results", tests, Group.OTHER, MAX_OTHER_LABORATORY_VALUES);
    }

    private void write(String title, List<ResultSeries<ChartEntry>> all, Group group, int maxValues) {
        List<ResultSeries<ChartEntry>> tests =
                all.stream().filter(test -> test.latest().isIn(group)).toList();
        Map<ChartEntry, List<String>> shown = new LinkedHashMap<>();
        sections.select(tests, MAX_TESTS, test -> test.entries().stream().anyMatch(ChartEntry::isCritical))
                .forEach(test -> shown.put(test.latest(), describe(test, maxValues)));
        if (!shown.isEmpty()) {
            sections.write(title, List.copyOf(shown.keySet()), shown::get);
            sections.countOmitted(tests.size() - shown.size());
        }
    }

    /** The other results are not all earlier: a newer one can be canceled or without a value. */
    private List<String> describe(ResultSeries<ChartEntry> test, int maxValues) {
        ChartEntry latest = test.latest();
        String range = ResourceReader.referenceRanges(latest.resource());
        List<ChartEntry> others = test.entries().stream()
                .filter(entry -> !entry.key().equals(latest.key()))
                .toList();
        List<ChartEntry> shown = sections.select(others, maxValues, ChartEntry::isCritical);
        List<String> lines = new ArrayList<>(List.of(latest.summary()));
        shown.forEach(entry -> lines.add(relation(entry, latest) + entry.summaryWithout(range)));
        if (shown.size() < others.size()) {
            lines.add("… and %d more (--all)".formatted(others.size() - shown.size()));
        }
        return lines;
    }

    private String relation(ChartEntry entry, ChartEntry latest) {
        Instant instant =
                ClinicalTime.instantOf(entry.resource(), chart.context().zone());
        if (instant.equals(Instant.MIN)) {
            return "undated: ";
        }
        return switch (Integer.signum(instant.compareTo(
                ClinicalTime.instantOf(latest.resource(), chart.context().zone())))) {
            case -1 -> "earlier: ";
            case 1 -> "later: ";
            default -> "also: ";
        };
    }
}
