package health.countersign.gateway.journal;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the journal knows of a message that may tell of a person, and therefore encrypts.
 *
 * @param reason why it waits, or was refused or rejected; else empty
 * @param entries the versions that it wrote or found written, as {@code Type/id/_history/change}
 * @param history who has read, corrected or resent it, the latest hundred
 */
public record Details(
        String type,
        List<String> numbers,
        List<String> patients,
        String reason,
        List<String> entries,
        List<Step> history) {
    private static final int MOST_STEPS = 100;

    public Details {
        numbers = List.copyOf(numbers);
        patients = List.copyOf(patients);
        entries = List.copyOf(entries);
        history = List.copyOf(history.subList(Math.max(0, history.size() - MOST_STEPS), history.size()));
    }

    /** What somebody did with a message; {@code by} is the subject of their token. */
    public record Step(String at, String action, String by) {}

    static Details of(Arrival arrival, List<Step> history) {
        List<String> patients = arrival.patients().stream().sorted().toList();
        return new Details(
                arrival.type(), arrival.numbers(), patients, arrival.rejection().orElse(""), List.of(), history);
    }

    Details after(String why, List<String> written) {
        List<String> all =
                Stream.concat(entries.stream(), written.stream()).distinct().toList();
        return new Details(type, numbers, patients, why, all, history);
    }

    Details with(Step step) {
        return new Details(
                type,
                numbers,
                patients,
                reason,
                entries,
                Stream.concat(history.stream(), Stream.of(step)).toList());
    }
}
