package health.countersign.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

/**
 * Fuzzes the fulfillment parser with arbitrary input. Set {@code JAZZER_FUZZ=1} to run an open-ended fuzzing session.
 */
class FulfillmentFuzzTest {
    /**
     * Checks that any accepted signature structure (fulfillment) encodes back to the same text. A second accepted
     * encoding would give a transaction a second id.
     */
    @FuzzTest
    void whatIsReadIsWhatWasWritten(byte[] input) {
        String text = new String(input, UTF_8);
        Fulfillment fulfillment;
        try {
            fulfillment = Fulfillment.of(text);
        } catch (MalformedFulfillmentException refused) {
            return;
        }
        assertThat(fulfillment.text()).isEqualTo(text);
        assertThat(fulfillment.signatures()).isNotEmpty();
        assertThat(fulfillment.condition()).isNotNull();
    }
}
