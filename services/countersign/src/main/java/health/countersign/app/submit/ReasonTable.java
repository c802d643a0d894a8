package health.countersign.app.submit;

import health.countersign.app.records.ReasonCounts;
import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.RecordFile;
import health.countersign.app.spill.ScratchSpace;
import java.util.List;
import java.util.function.Consumer;

/** Counts entries by reason like {@link ReasonCounts}, but on disk, because every entry can have its own reason. */
final class ReasonTable {
    private static final int PAGE_SIZE = 1_000;

    private final MappedHashTable numbers;
    private final RecordFile reasons;
    private final MappedLongArray counts;

    ReasonTable(ScratchSpace space) {
        this.numbers = space.newTable();
        this.reasons = space.newRecords();
        this.counts = space.newArray();
    }

    void add(String reason, String entry) {
        long number = numbers.update(reason, known -> known == 0 ? reasons.append(List.of(reason, entry)) : known);
        counts.set(number, counts.get(number) + 1);
    }

    /** Prints one line for each reason. Each page of 1,000 lines is sorted separately. */
    void print(Consumer<String> lines) {
        for (long first = 1; first <= reasons.count(); first += PAGE_SIZE) {
            ReasonCounts page = new ReasonCounts(PAGE_SIZE);
            for (long number = first; number < first + PAGE_SIZE && number <= reasons.count(); number++) {
                List<String> fields = reasons.read(number);
                page.add(fields.get(0), fields.get(1), counts.get(number));
            }
            page.lines().forEach(lines);
        }
    }
}
