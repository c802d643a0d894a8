package health.countersign.fhir.value;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Generates strings that differ slightly from valid ones. */
final class StringMutator {
    private StringMutator() {}

    /** Returns the valid strings, and copies in which up to two characters are inserted, replaced or removed. */
    static Stream<String> mutations(List<String> valid, String alphabet, Random random, int count) {
        Stream<String> mutated = Stream.generate(() -> {
            StringBuilder text = new StringBuilder(valid.get(random.nextInt(valid.size())));
            for (int edits = 1 + random.nextInt(2); edits > 0; edits--) {
                int at = random.nextInt(text.length() + 1);
                int character = random.nextInt(alphabet.length());
                text.replace(at, at + random.nextInt(2), alphabet.substring(character, character + random.nextInt(2)));
            }
            return text.toString();
        });
        return Stream.concat(valid.stream(), mutated.limit(count));
    }
}
