package health.countersign.hapi;

import static org.assertj.core.api.Assertions.assertThat;

import ca.uhn.fhir.validation.SingleValidationMessage;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class HapiValidatorTest {
    private static final List<SingleValidationMessage> TIMEOUT =
            said("Exception evaluating regex '\\S*' on type canonical: Regex evaluation timed out after 500ms");

    @Test
    void aPatternThatRanOutOfTimeOnceIsNoError() {
        List<SingleValidationMessage> wrong = said("Unknown code");
        Iterator<List<SingleValidationMessage>> results =
                List.of(TIMEOUT, wrong).iterator();

        assertThat(HapiValidator.withoutPause(results::next)).isSameAs(wrong);
    }

    @Test
    void oneThatAlwaysDoesIsOne() {
        assertThat(HapiValidator.withoutPause(() -> TIMEOUT)).isSameAs(TIMEOUT);
    }

    private static List<SingleValidationMessage> said(String text) {
        SingleValidationMessage message = new SingleValidationMessage();
        message.setMessage(text);
        return List.of(message);
    }
}
