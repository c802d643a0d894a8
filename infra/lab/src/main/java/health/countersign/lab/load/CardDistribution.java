package health.countersign.lab.load;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;

/** The distribution of generated changes over the cards. */
public enum CardDistribution {
    /** All cards are equally likely. */
    UNIFORM {
        @Override
        IntSupplier sampler(int cards, long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            return () -> random.nextInt(cards);
        }
    },
    /** A Zipf distribution with exponent 1. The nth card is chosen 1/n times as often as the first. */
    ZIPF {
        @Override
        IntSupplier sampler(int cards, long seed) {
            double[] cumulative = new double[cards];
            double sum = 0;
            for (int card = 0; card < cards; card++) {
                sum += 1.0 / (card + 1);
                cumulative[card] = sum;
            }
            double total = sum;
            SplittableRandom random = new SplittableRandom(seed);
            return () -> {
                int index = Arrays.binarySearch(cumulative, random.nextDouble() * total);
                return Math.min(cards - 1, index < 0 ? -index - 1 : index + 1);
            };
        }
    };

    /** Returns a supplier of zero-based card indexes. The same seed gives the same sequence. */
    abstract IntSupplier sampler(int cards, long seed);
}
