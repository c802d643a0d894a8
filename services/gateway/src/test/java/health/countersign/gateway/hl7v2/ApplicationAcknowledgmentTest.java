package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.GatewayFixture.controlId;
import static health.countersign.gateway.hl7v2.GatewayFixture.message;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.gateway.hl7v2.wire.MllpFrameDecoder;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("campaign")
class ApplicationAcknowledgmentTest {
    private GatewayFixture fixture;
    private MllpReceiverStub sender;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
        sender = new MllpReceiverStub(fixture.vertx);
    }

    @AfterEach
    void stop() {
        fixture.vertx.close().await();
    }

    @Test
    void senderLearnsOfARefusalAndOfTheDeliveryAfterItsCorrection() throws IOException {
        restartWithReturnAddress();
        String wrong = result("1", "AL", "REFUSE");

        assertThat(fixture.send(wrong)).contains("MSA|CA|");
        String path =
                "/v1/messages/" + fixture.await(wrong, "refused").path("id").asText();
        fixture.http("POST", path + "/resend", wrong.replace("REFUSE", "right"));

        assertThat(sender.await(2))
                .satisfiesExactly(
                        refusal -> assertThat(refusal)
                                .startsWith("MSH|^~\\&|CS|HOSPA|LAB|HOSPA|")
                                .contains("|ACK^R01^ACK|", "|AL|NE\r", "MSA|AE|" + controlId(wrong) + "|", path),
                        delivery -> assertThat(delivery).endsWith("MSA|AA|" + controlId(wrong) + "\r"));
    }

    @Test
    void refusalNamesItsCodeButNotThePatient() throws IOException {
        restartWithReturnAddress();
        fixture.deliver(message("ADT^A31", "4711"));

        fixture.send(result("4711", "ER", "x").replace("Weber^Anna||19800203|F", "Kaya^Emre||19511130|M"));

        assertThat(sender.await(1).get(0))
                .contains("(patient-mismatch)")
                .doesNotContain("Weber", "Kaya", "|4711", "1980-");
    }

    @Test
    void sendsOnlyTheOutcomesThatMsh16Requests() throws IOException {
        restartWithReturnAddress();
        for (String condition : List.of("", "NE", "ER", "SU")) {
            String accepted = result("a" + condition, condition, "fine");
            String refused = result("r" + condition, condition, "REFUSE");
            fixture.send(accepted);
            fixture.send(refused);
            fixture.await(accepted, "delivered");
            fixture.await(refused, "refused");
        }

        assertThat(storedAcknowledgments()).isEqualTo(2);
        assertThat(String.join("", sender.await(2))).containsSubsequence("MSA|AE|", "MSA|AA|");
    }

    @Test
    void acknowledgmentSurvivesARestartWhileTheSenderIsUnavailable() throws IOException {
        sender.unavailable.set(true);
        restartWithReturnAddress();
        String wrong = result("1", "AL", "REFUSE");
        fixture.send(wrong);
        fixture.await(wrong, "refused");

        restartWithReturnAddress();
        sender.unavailable.set(false);

        assertThat(sender.await(1).get(0)).contains("MSA|AE|" + controlId(wrong));
    }

    @Test
    void senderLearnsThatItsUndeliveredMessageWasErased() throws IOException {
        fixture.service.unavailable.set(true);
        String waiting = result("1", "AL", "fine");
        fixture.send(waiting);
        String id = fixture.await(waiting, "waiting").path("id").asText();
        restartWithReturnAddress();

        fixture.http("DELETE", "/v1/messages/" + id, "");

        assertThat(sender.await(1).get(0)).contains("MSA|AE|" + controlId(waiting), "erased");
    }

    @Test
    void withoutReturnAddressTheConnectionCarriesOnlyAcceptAcknowledgments() throws IOException {
        try (Socket socket = fixture.connect("care")) {
            for (String message : List.of(result("1", "AL", "REFUSE"), result("2", "AL", "REFUSE"))) {
                socket.getOutputStream()
                        .write(MllpFrameDecoder.encode(Buffer.buffer(message.getBytes(UTF_8)))
                                .getBytes());
                assertThat(GatewayFixture.readAck(socket)).contains("MSA|CA|" + controlId(message));
                fixture.await(message, "refused");
            }
        }

        assertThat(storedAcknowledgments()).isZero();
    }

    private long storedAcknowledgments() {
        return StubService.json(fixture.http("GET", "/v1/messages?state=queued,waiting,delivered", "")
                        .body())
                .findValuesAsText("format")
                .stream()
                .filter("care:acks"::equals)
                .count();
    }

    private void restartWithReturnAddress() {
        Map<String, Object> address = Map.of("host", "127.0.0.1", "port", sender.port);
        fixture.stop();
        fixture.start(
                Map.of("mllp", Map.of("care", Map.of("port", 0, "time-zone", "UTC", "application-acks", address))));
    }

    private static String result(String patient, String applicationAckType, String value) {
        return message("ORU^R01", patient, "OBR|1||A|Panel", "OBX|1|ST|K||" + value + "||||||F")
                .replace("|2.5.1", "|2.5.1|||AL|" + applicationAckType);
    }
}
