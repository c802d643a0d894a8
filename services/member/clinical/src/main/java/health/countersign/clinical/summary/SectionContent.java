package health.countersign.clinical.summary;

import health.countersign.store.entry.CurrentResourceVersion;
import java.util.List;

/**
 * The content of one section of a summary.
 *
 * @param notes the reasons why the section may be incomplete
 * @param withheld whether the caller's scopes exclude all of the section's resource types
 */
record SectionContent(SummarySection section, List<Line> lines, List<String> notes, boolean withheld) {

    /**
     * One line of the narrative.
     *
     * @param entries the entries that the line describes. Entries that read the same share a line.
     * @param authors the names of the sources of these entries
     */
    record Line(String text, List<CurrentResourceVersion> entries, List<String> authors) {}

    List<CurrentResourceVersion> entries() {
        return lines.stream()
                .flatMap(line -> line.entries().stream())
                .distinct()
                .toList();
    }
}
