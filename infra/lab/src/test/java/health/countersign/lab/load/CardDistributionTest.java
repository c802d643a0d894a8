package health.countersign.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CardDistributionTest {
    private static final int CARDS = 10;
    private static final int DRAWS = 100_000;

    @Test
    void uniformChoosesCardsAboutEquallyOften() {
        int[] counts = countDraws(CardDistribution.UNIFORM);

        assertThat(Arrays.stream(counts).boxed())
                .allSatisfy(count -> assertThat(count).isBetween(DRAWS / 11, DRAWS / 9));
    }

    @Test
    void zipfFrequencyIsInverseToRank() {
        int[] counts = countDraws(CardDistribution.ZIPF);

        assertThat((double) counts[0] / counts[1]).isBetween(1.9, 2.1);
        assertThat((double) counts[0] / counts[9]).isBetween(9.0, 11.0);
    }

    @Test
    void theSameSeedChoosesTheSameCards() {
        IntSupplier one = CardDistribution.ZIPF.sampler(CARDS, 1);
        IntSupplier other = CardDistribution.ZIPF.sampler(CARDS, 1);

        assertThat(IntStream.generate(one).limit(50))
                .containsExactlyElementsOf(
                        IntStream.generate(other).limit(50).boxed().toList());
    }

    private static int[] countDraws(CardDistribution distribution) {
        int[] counts = new int[CARDS];
        IntSupplier cards = distribution.sampler(CARDS, 1);
        for (int draw = 0; draw < DRAWS; draw++) {
            counts[cards.getAsInt()]++;
        }
        return counts;
    }
}
