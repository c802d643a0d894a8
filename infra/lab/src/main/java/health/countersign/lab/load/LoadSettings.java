package health.countersign.lab.load;

/**
 * The workload of a load run.
 *
 * @param changes the number of measured changes, which follow the {@code warmUp} changes
 * @param cards the number of cards that the changes are spread over
 * @param rate the changes sent per second, regardless of their outcome
 * @param bytes the size of the single entry of each change
 */
public record LoadSettings(int changes, int warmUp, int cards, double rate, int bytes, CardDistribution distribution) {
    public LoadSettings {
        if (changes < 1 || warmUp < 0 || cards < 1 || rate <= 0 || bytes < 1_024) {
            throw new IllegalArgumentException(
                    "changes, cards and rate must be positive, warm-up must not be negative, and bytes"
                            + " must be at least 1,024");
        }
    }

    /** Returns a copy with just enough changes to measure a ledger that commits about a dozen per second. */
    public LoadSettings scaledDown() {
        return new LoadSettings(
                Math.min(changes, 100), Math.min(warmUp, 50), Math.min(cards, 20), rate, bytes, distribution);
    }
}
