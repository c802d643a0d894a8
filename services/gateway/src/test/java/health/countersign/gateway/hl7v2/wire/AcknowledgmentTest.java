package health.countersign.gateway.hl7v2.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcknowledgmentTest {
    @ParameterizedTest
    @CsvSource({
        "'', MISSING, AE",
        "'', MESSAGE_TYPE, AR",
        "'', TRANSIENT, AR",
        "NE, TRANSIENT, AR",
        "AL, MISSING, CR",
        "AL, MESSAGE_TYPE, CR",
        "AL, INTERNAL, CR",
        "AL, TRANSIENT, CE",
        "ER, TRANSIENT, CE"
    })
    void enhancedModeUsesCeOnlyForTransientFailures(String acceptType, Hl7Error.Code error, String code) {
        Acknowledgment ack =
                new Acknowledgment(message(acceptType), Optional.of(new Hl7Error(error, "", "text")), List.of());

        assertThat(ack.bytes("A1", Instant.EPOCH, 1).toString()).contains("\rMSA|" + code + "|M1|text\r");
    }

    @ParameterizedTest
    @CsvSource({"10, 20, 1, 10", "11, 20, 1, 10", "10, 1000, 1, 3", "3, 20, 100, 0"})
    void saysHowManyWarningsItOmits(int count, int length, int batchSize, int included) {
        Hl7Error warning = new Hl7Error(Hl7Error.Code.DATA_TYPE, "OBX^1^5", "w".repeat(length));

        String ack = new Acknowledgment(message(""), Optional.empty(), Collections.nCopies(count, warning))
                .bytes("A1", Instant.EPOCH, batchSize)
                .toString();

        String omitted = included == count ? "" : "|" + (count - included) + " of " + count + " warnings omitted";
        assertThat(ack).contains("\rMSA|AA|M1" + omitted + "\r").hasSizeLessThan(4_093);
        assertThat(ack.lines().filter(line -> line.startsWith("ERR"))).hasSize(included);
    }

    private static Hl7Message message(String acceptType) {
        return Hl7Message.read(("MSH|^~\\&|||||||ORU^R01|M1|P|2.5.1|||" + acceptType).getBytes(UTF_8), UTF_8);
    }
}
