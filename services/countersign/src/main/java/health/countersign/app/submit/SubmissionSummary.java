package health.countersign.app.submit;

import health.countersign.app.records.FhirFileContents;
import health.countersign.app.records.ReadFailure;
import health.countersign.app.records.ReasonCounts;
import health.countersign.app.submit.EntryResult.State;
import java.util.ArrayList;
import java.util.List;

/** Summarizes the outcome of all entries in the files for the user who submitted them. */
public record SubmissionSummary(FhirFileContents records, FhirBulkImporter.Result result) {
    private static final String POSSIBLE_DUPLICATE =
            "the patient may already have another card; review the possible duplicates on the record page";

    /** Returns whether any input will never be stored on a card, because it was unreadable, left out or refused. */
    public boolean hasLosses() {
        return !records.failures().isEmpty() || count(State.LEFT_OUT) + count(State.REFUSED) > 0;
    }

    public boolean hasUndecided() {
        return count(State.UNDECIDED) > 0;
    }

    /**
     * Returns the lines of the summary, starting with the number of stored entries. Entries that were not stored are
     * grouped by reason, with a count and one example for each reason.
     */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(row("committed", "%,d".formatted(count(State.COMMITTED))));
        lines.add(row("already there", "%,d".formatted(count(State.EXISTING))));
        lines.add(row("not decided yet", "%,d".formatted(count(State.UNDECIDED))));
        if (result.repeated() > 0) {
            lines.add(row("repeated", "%,d".formatted(result.repeated())));
        }
        add(lines, State.COMMITTED, "new id");
        add(lines, State.REFUSED, "refused");
        add(lines, State.LEFT_OUT, "not sent");
        records.failures().stream().map(ReadFailure::text).forEach(text -> lines.add(row("not read", text)));
        records.ignored().forEach(file -> lines.add(row("not read", file)));
        records.mistakes().forEach(line -> lines.add(row("not FHIR R4", line)));
        result.documents().forEach(line -> lines.add(row("document", line)));
        ReasonCounts duplicates = new ReasonCounts();
        result.possibleDuplicates().forEach(patient -> duplicates.add(POSSIBLE_DUPLICATE, patient.location()));
        duplicates.lines().forEach(line -> lines.add(row("same person?", line)));
        return lines;
    }

    private void add(List<String> lines, State state, String title) {
        ReasonCounts reasons = new ReasonCounts();
        result.results().stream()
                .filter(each -> each.state() == state && !each.reason().isEmpty())
                .forEach(each -> reasons.add(
                        each.reason(),
                        state == State.LEFT_OUT
                                ? each.entry().describePosition()
                                : each.entry().location()));
        reasons.lines().forEach(line -> lines.add(row(title, line)));
    }

    private long count(State state) {
        return result.results().stream().filter(each -> each.state() == state).count();
    }

    private static String row(String name, String value) {
        return "  %-16s %s".formatted(name, value);
    }
}
