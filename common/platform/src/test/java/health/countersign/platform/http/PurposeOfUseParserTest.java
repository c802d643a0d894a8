package health.countersign.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"TREAT", "ETREAT: Übelkeit", "ETREAT: Sturz – „bewusstlos“, 昏迷 🚑"})
    void textSurvivesAHeaderInUtf8AndAForwardedOne(String purpose) {
        String received = new String(purpose.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);

        assertThat(PurposeOfUseParser.decode(received)).isEqualTo(purpose);
        assertThat(PurposeOfUseParser.decode(PurposeOfUseParser.toHeader(purpose)))
                .isEqualTo(purpose);
        assertThat(PurposeOfUseParser.toHeader(purpose).chars()).allMatch(character -> character <= 0xff);
    }
}
