package health.countersign.rules.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import health.countersign.fhir.value.Money;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the form in which the review rules see decimals. Members with different releases must decide alike. */
class FhirJsonCodecTest {
    /** The parser configuration of releases 0.1.0 to 0.4.0. */
    private static final JsonMapper RELEASED = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private static final String ONE_WITH_40_ZEROS = "1.0000000000000000000000000000000000000000";

    @ParameterizedTest
    @ValueSource(strings = {"1", "1.0", "1.00", "100.00", "0.10", "0.00", "-0.0", "1e2", "1.50E-7", ONE_WITH_40_ZEROS})
    void rulesSeeDecimalsAsEarlierReleasesDid(String number) throws IOException {
        JsonNode released = RELEASED.readTree(money(number));
        JsonNode current = FhirJsonCodec.read(money(number));

        assertThat(current.get("value"))
                .hasSameClassAs(released.get("value"))
                .hasToString(released.get("value").toString());
        assertThat(Money.of(current)).isEqualTo(Money.of(released)).isPresent();
    }

    @Test
    void trailingZerosChangeNeitherVersionsNorSumsNorSignedFields() {
        assertThat(FhirJsonCodec.read(money("1.0"))).isEqualTo(FhirJsonCodec.read(money("1.00")));
        assertThat(FhirJsonCodec.readExact(money("1.0"))).isEqualTo(FhirJsonCodec.read(money("1.00")));
        assertThat(amount("0.10").plus(amount("0.200"))).isEqualTo(amount("0.3"));
        byte[] numericCode =
                "{\"resourceType\":\"Condition\",\"code\":{\"coding\":[{\"code\":250.10}]}}".getBytes(UTF_8);
        assertThat(CitableEntryFields.forCommitment(FhirJsonCodec.read(numericCode))
                        .code())
                .isEqualTo("|250.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4", "4.0", "100.00", "0.000"})
    void exactTreeIsWrittenWithItsTrailingZeros(String number) {
        assertThat(FhirJsonCodec.bytes(FhirJsonCodec.readExact(money(number)))).isEqualTo(money(number));
    }

    @Test
    void reportsDuplicateFieldWithoutQuotingTheInput() {
        assertThatThrownBy(() -> FhirJsonCodec.read("{\"Weber\":1,\n\"Weber\":2}".getBytes(UTF_8)))
                .hasMessageContaining("duplicate field (line 2)")
                .hasMessageNotContaining("Weber");
    }

    private static Money amount(String number) {
        return Money.of(FhirJsonCodec.read(money(number))).orElseThrow();
    }

    private static byte[] money(String number) {
        return ("{\"value\":" + number + "}").getBytes(UTF_8);
    }
}
