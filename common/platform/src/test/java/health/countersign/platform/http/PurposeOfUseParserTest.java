package health.countersign.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PurposeOfUseParserTest {
    @ParameterizedTest
    @CsvSource({
        "TREAT, TREAT",
        "ETREAT: Mrs Miller is unconscious, ETREAT",
        "Mrs Miller asked for it, other",
        "MILLER, other",
        "MILLER: TREAT, other",
        "treat, other"
    })
    void disclosesOnlyTheCodeAndNoFreeText(String purpose, String expected) {
        assertThat(PurposeOfUseParser.code(purpose)).isEqualTo(expected);
    }
}
