package health.countersign.lab.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Pairs the facts in the books with those that the product reports, by a key such as the number of a check. */
final class Comparison {

    private final String subject;
    private final Map<String, List<String>> expected = new TreeMap<>();
    private final Map<String, List<String>> actual = new TreeMap<>();

    /** Creates an empty comparison. Each difference names the subject, such as the member that reports the facts. */
    Comparison(String subject) {
        this.subject = subject;
    }

    void expect(String key, String value) {
        expected.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
    }

    void found(String key, String value) {
        actual.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
    }

    /** Describes each key whose values differ. The order of a key's values does not matter, but their number does. */
    List<String> differences() {
        return Stream.concat(expected.keySet().stream(), actual.keySet().stream())
                .distinct()
                .filter(key -> !sorted(expected, key).equals(sorted(actual, key)))
                .map(key -> "%s: %s%n    books:   %s%n    product: %s"
                        .formatted(subject, key, sorted(expected, key), sorted(actual, key)))
                .toList();
    }

    private static List<String> sorted(Map<String, List<String>> facts, String key) {
        return facts.getOrDefault(key, List.of()).stream().sorted().toList();
    }
}
