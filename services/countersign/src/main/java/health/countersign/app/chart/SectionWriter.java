package health.countersign.app.chart;

import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.prefixed;
import static health.countersign.chart.reading.Texts.when;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reconcile.Line;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Writes a heading with its entries. Entries beyond a limit are counted, but an entry that a clinician must not
 * overlook is always listed.
 *
 * @param showAll whether all entries are listed, whatever the limit
 */
record SectionWriter(PatientChart chart, TwoColumnLayout layout, boolean showAll) {
    static final int NO_LIMIT = Integer.MAX_VALUE;

    /** Writes a section, or nothing if it has no entries. */
    void writeIfAny(String title, List<ChartEntry> entries, int limit) {
        if (!entries.isEmpty()) {
            write(title, entries, limit);
        }
    }

    void write(String title, List<ChartEntry> entries, int limit) {
        List<ChartEntry> shown = select(entries, limit, chart::mustBeShown);
        write(title, shown, this::describe);
        countOmitted(entries.size() - shown.size());
    }

    /**
     * Writes entries with the organization that recorded each, and the date. If these are the same for all entries,
     * they are shown once, in the heading.
     *
     * @param describe returns the text beside an entry's title, and then any paragraphs below it
     */
    void write(String title, List<ChartEntry> entries, Function<ChartEntry, List<String>> describe) {
        List<String> sources = entries.stream().map(chart::source).distinct().toList();
        String common = sources.size() == 1 ? sources.get(0) : "";
        layout.heading(title + (entries.isEmpty() ? noEntries() : prefixed(", ", common)));
        for (ChartEntry entry : entries) {
            List<String> paragraphs = describe.apply(entry);
            layout.row(entry.title(), join(" · ", paragraphs.get(0), when(common.isEmpty(), chart.source(entry))));
            if (chart.canRead("medical")) {
                chart.warnings().write(entry, layout);
            }
            entry.line().ifPresent(this::writeMembers);
            entry.current().stream()
                    .flatMap(each -> chart.findings(each.node().path("remarks")).stream())
                    .distinct()
                    .forEach(remark -> layout.row("", "Remark of " + remark));
            paragraphs.stream().skip(1).forEach(paragraph -> layout.row("", paragraph));
        }
    }

    /** Writes the entries of a line that disagree or have another dosage, or all of them if everything is shown. */
    private void writeMembers(Line<JsonNode> line) {
        for (Line.Member<JsonNode> member : showAll && line.members().size() > 1 ? line.members() : line.variants()) {
            ChartEntry entry = ChartEntry.of(member);
            layout.row(
                    "",
                    "- " + chart.sourceName(entry) + member.roleSuffix() + ": "
                            + join(" · ", entry.title(), entry.summary()));
        }
    }

    /** Returns the first items, together with the essential ones among the rest. */
    <T> List<T> select(List<T> items, int limit, Predicate<T> isEssential) {
        return IntStream.range(0, items.size())
                .filter(index -> showAll || index < limit || isEssential.test(items.get(index)))
                .mapToObj(items::get)
                .toList();
    }

    void countOmitted(int count) {
        if (count > 0) {
            layout.remark("… and %d more (--all)".formatted(count));
        }
    }

    List<String> describe(ChartEntry entry) {
        return List.of(
                join(" · ", entry.summary(), when(entry.node().has("awaiting"), chart.pendingStatus(entry.node()))));
    }

    private String noEntries() {
        return new ChartWarningFormatter(chart).isEmpty() ? ": none recorded" : ": NOT KNOWN (see the warnings above)";
    }
}
