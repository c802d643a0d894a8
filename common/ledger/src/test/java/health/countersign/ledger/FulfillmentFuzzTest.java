package health.countersign.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

/**
 * Fuzzes the fulfillment parser with arbitrary input. Set {@code JAZZER_FUZZ=1} to run an open-ended fuzzing session.
 */
class FulfillmentFuzzTest {
    /**
     * Checks that the parser accepts only one encoding of a transaction's signatures: parsed input must encode back to
     * the same text. The transaction id is a hash that covers this text, so two encodings would give one transaction
     * two ids.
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
