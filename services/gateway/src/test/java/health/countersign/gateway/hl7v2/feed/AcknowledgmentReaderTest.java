package health.countersign.gateway.hl7v2.feed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.journal.MessageState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcknowledgmentReaderTest {
    @ParameterizedTest
    @CsvSource({
        "AA|1, '', DELIVERED",
        "CA|1, '', DELIVERED",
        "AE|1, '', REFUSED",
        "CR|1, '', REFUSED",
        "AR|1, '', WAITING",
        "CE|1, '', WAITING",
        "AR|1, ERR|||207^Internal error|E, WAITING",
        "AR|1, ERR|||206^Record locked|E, WAITING",
        "AR|1, ERR|||102^Data type error|W, WAITING",
        "AR|1, ERR||MSH^1^9|200^Unsupported message type|E, REFUSED",
        "AR|1, ERR|MSH^1^9^201&Unsupported event code, REFUSED",
        "AR|1||||203, '', REFUSED",
        "CE|1, ERR||PID^1^3|101^Required field missing|E, REFUSED"
    })
    void retriesOnlyTransientFailuresAndOnlyThoseBlock(String msa, String err, MessageState state) {
        Hl7Message ack = Hl7Message.read(("MSH|^~\\&|\rMSA|" + msa + "\r" + err).getBytes(UTF_8), UTF_8);

        DeliveryResult result =
                AcknowledgmentReader.result(ack, ack.first("MSA").orElseThrow());

        assertThat(result.state()).isEqualTo(state);
        assertThat(result.blocking()).isEqualTo(state == MessageState.WAITING);
    }
}
